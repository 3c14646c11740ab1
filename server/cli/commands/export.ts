import { exportFormats } from '#shared/export/index.ts'
import type { ExportFormatName } from '#shared/export/index.ts'
import type { ExportFormat } from '#shared/export/format.ts'
import { SHIVIZ_PARSER } from '#shared/export/shiviz.ts'
import { missionOf, parseRecording, replay } from '#shared/recording/replay.ts'
import { resolveUserPath, readText, writeChunks } from '../files.ts'
import { replayWarnings } from '../replay-output.ts'
import { formatCount, indented, formatTable } from '../print.ts'
import { parseLocale, parseChoice, parseOptions, UsageError } from '../usage.ts'

const names = Object.keys(exportFormats) as ExportFormatName[]

const exportHelp = `netsplit export FILE --format FORMAT [--key KEY] [--out FILE] [--locale TAG]

Replays a recording and converts it for other tools. The output contains no student names.

  FILE            a recording, as \`sim --out\` or the replay page saves it
  --format        one of these:
${indented(indented(formatTable(names.map(name => [name, exportFormats[name].title])))).join('\n')}
  --key KEY       only the operations on this key, as a single object, because Knossos has no keys (jepsen)
  --out FILE      the output file (stdout)
  --locale TAG    for csv: en uses commas, es uses semicolons and decimal commas (the system's locale)

jepsen, elle  A client whose operation got no response continues as a new process. Faults are nemesis operations.
              A request that reached no node is omitted: it had no effect, and no fact describes it. A request that a node
              queued and never processed counts as failed.
jepsen        An extra client first writes the initial value of each register. A null value is :null, because
              nil means an unknown result.
shiviz        Load the file, or paste it: its first line is the expression that ShiViz uses by default,
              ${SHIVIZ_PARSER}
              Every node is a host; a client that goes from one node to the next appears as an arrow between them.
csv           Rows end with CR LF. Text that looks like a formula is prefixed with an apostrophe.

A damaged recording is exported up to the damage, and the damage is reported.
Exit status: 0 written, 1 written, but the recording is damaged or a digest differs,
2 bad arguments, no recording, or a round that the format cannot represent.`

/**
 * Runs `export`. Returns the export for stdout or, with `--out`, a summary line, along with notes and the exit status.
 */
export function runExport(
  args: readonly string[],
): ({ lines: string[] } | { parts: Iterable<string> }) & { notes?: string[]; status: 0 | 1 } {
  const { values, positionals } = parseOptions(
    args,
    {
      format: { type: 'string' },
      key: { type: 'string' },
      locale: { type: 'string' },
      out: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
    1,
  )
  if (values.help === true) return { lines: [exportHelp], status: 0 }
  const [file] = positionals
  if (file === undefined) throw new UsageError('No recording given. Usage: netsplit export FILE --format FORMAT')
  if (values.format === undefined) throw new UsageError(`No format given. --format must be one of ${names.join(', ')}.`)
  const format: ExportFormat = exportFormats[parseChoice('format', values.format, names)]
  if (values.key !== undefined && !format.supportsKey)
    throw new UsageError(`--key is for ${names.filter(name => exportFormats[name].supportsKey).join(', ')}.`)
  if (values.out !== undefined && resolveUserPath(values.out) === resolveUserPath(file))
    throw new UsageError('--out names the recording itself, which would be overwritten.')
  const locale = parseLocale(values.locale)
  const parsed = parseRecording(readText(file))
  if (!parsed.ok) throw new UsageError(`${file}: ${parsed.error}`)
  const replayed = replay(parsed.recording, parsed.damage)
  const { header } = parsed.recording
  const written = format.write(
    { header, mission: missionOf(header), facts: replayed.facts, endMs: replayed.endMs, damage: replayed.damage },
    { key: values.key ?? null, locale },
  )
  if (!written.ok) throw new UsageError(`${file}: ${written.error}`)
  const notes = replayWarnings(replayed)
  const status = replayed.damage !== null || !replayed.digestOk ? 1 : 0
  if (values.out === undefined) return { parts: written.chunks, notes, status }
  writeChunks(values.out, written.chunks)
  return {
    lines: [`${formatCount(replayed.facts.length, 'fact')}, as ${values.format}, to ${values.out}`],
    notes,
    status,
  }
}
