import { encodeRecording } from '#shared/recording/format.ts'
import { parseRecording } from '#shared/recording/replay.ts'
import { createAnonymiser } from '#shared/recording/anonymise.ts'
import { resolveUserPath, readText, writeText } from '../files.ts'
import { formatCount } from '../print.ts'
import { parseOptions, UsageError } from '../usage.ts'

const stripHelp = `netsplit strip FILE [--out FILE]

Removes the text that people typed from a recording. A recording stores no student names, but an instructor's question, its
answers or a bookmark note may name a person. Questions and answers are replaced by their numbers, and notes are removed.
The result replays to the same digest.

  FILE            a recording, as the replay page saves it
  --out FILE      the output file (stdout)

The file name is not anonymised. A damaged recording is written up to the damage, and the damage is reported.
Exit status: 0 written, 1 written as far as the damage, 2 bad arguments or no recording.`

/**
 * Runs `strip`. Returns the recording for stdout or, with `--out`, a summary line, along with notes and the exit
 * status.
 */
export function runStrip(
  args: readonly string[],
): ({ lines: string[] } | { parts: Iterable<string> }) & { notes?: string[]; status: 0 | 1 } {
  const { values, positionals } = parseOptions(
    args,
    { out: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
    1,
  )
  if (values.help === true) return { lines: [stripHelp], status: 0 }
  const [file] = positionals
  if (file === undefined) throw new UsageError('No recording given. Usage: netsplit strip FILE')
  if (values.out !== undefined && resolveUserPath(values.out) === resolveUserPath(file))
    throw new UsageError(
      '--out names the recording itself. Choose another name, and delete the old file once you have checked the new one.',
    )
  const parsed = parseRecording(readText(file))
  if (!parsed.ok) throw new UsageError(`${file}: ${parsed.error}`)
  const { header, entries } = parsed.recording
  const strip = createAnonymiser()
  const stripped = entries.map(strip)
  const text = encodeRecording({ header, entries: stripped })
  const status = parsed.damage === null ? 0 : 1
  const notes = parsed.damage === null ? [] : [parsed.damage]
  if (values.out === undefined) return { parts: [text], notes, status }
  writeText(values.out, text)
  return {
    lines: [
      `${formatCount(stripped.filter((entry, index) => entry !== entries[index]).length, 'entry', 'entries')} changed, to ${values.out}`,
    ],
    notes,
    status,
  }
}
