import { formats } from '#shared/export/index.ts'
import type { FormatName } from '#shared/export/index.ts'
import type { ExportFormat } from '#shared/export/format.ts'
import { SHIVIZ_PARSER } from '#shared/export/shiviz.ts'
import { missionOf, parseRecording, replay } from '#shared/recording/replay.ts'
import { resolveUserPath, readText, writeParts } from '../files.ts'
import { replayWarnings } from '../replay-output.ts'
import { formatCount, indented, formatTable } from '../print.ts'
import { parseLocale, parseChoice, parseOptions, UsageError } from '../usage.ts'

const names = Object.keys(formats) as FormatName[]

const exportHelp = `netsplit export FILE --format FORMAT [--key KEY] [--out FILE] [--locale TAG]

Runs a recording again and writes what happened in a form that other tools read. No student's name is in it.

  FILE            a recording, as \`sim --out\` or the replay page saves it
  --format        one of these:
${indented(indented(formatTable(names.map(name => [name, formats[name].title])))).join('\n')}
  --key KEY       only the operations on this object, told as if there were no other: Knossos knows no keys (jepsen)
  --out FILE      where to write; without it, to stdout
  --locale TAG    of the spreadsheet: en has commas, es semicolons and decimal commas; without it, this machine's (csv)

jepsen, elle  A client whose operation nobody answered goes on as another process. Faults are what the nemesis does.
              A request that reached no node is left out: it did nothing, and no fact says what it was. One that a node kept waiting
              and never took up has failed.
jepsen        What a register holds at the start is written first, by a client of its own. Its null is :null, since
              nil is an answer that nobody knows.
shiviz        Load the file, or paste it: its first line is the expression that ShiViz uses by default,
              ${SHIVIZ_PARSER}
              Every node is a host; what a client carries from one node to the next is an arrow between them.
csv           Rows end with CR LF. Text that a spreadsheet would carry out begins with an apostrophe.

A damaged recording: what precedes the damage is written, and the damage is named.
Exit status: 0 written, 1 written as far as it can be trusted: the recording is damaged or a digest differs,
2 bad arguments, no recording, or a round that cannot be told in this form.`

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
  if (file === undefined) throw new UsageError('Which recording? netsplit export FILE --format FORMAT')
  if (values.format === undefined) throw new UsageError(`In which form? --format is one of ${names.join(', ')}.`)
  const format: ExportFormat = formats[parseChoice('format', values.format, names)]
  if (values.key !== undefined && !format.supportsKey)
    throw new UsageError(`--key is for ${names.filter(name => formats[name].supportsKey).join(', ')}.`)
  if (values.out !== undefined && resolveUserPath(values.out) === resolveUserPath(file))
    throw new UsageError('--out names the recording itself, which would be lost.')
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
  writeParts(values.out, written.chunks)
  return {
    lines: [`${formatCount(replayed.facts.length, 'fact')}, as ${values.format}, to ${values.out}`],
    notes,
    status,
  }
}
