import { gzipSync } from 'node:zlib'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { encodeLine, RECORDING_CHARS_MAX } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { TIME_MS_MAX } from '#shared/sim/model/limits.ts'

/**
 * Recordings whose lines are all valid, but which are built to exhaust the reader's time or memory. Each compresses to
 * a small file.
 */

const mission = missions['election']
if (mission === undefined) throw new Error('there is no election')
const NODES = 7
const seats = Array.from({ length: NODES }, (_, seat) => seat)
const header = encodeLine(
  createHeader(
    mission,
    7,
    createSettings(
      mission,
      7,
      NODES,
      TIME_MS_MAX,
      'L0',
      seats.map(() => 'bot'),
    ),
    'Heron',
    1,
  ),
)
const inputLine = (value: Input): string => encodeLine({ t: 'input', input: value })
const watermarkLine = (toMs: number): string => encodeLine({ t: 'watermark', toMs } satisfies RecordingEntry)

/** Generates lines up to the size limit of a recording. */
function fillToLimit(makeLine: (n: number) => string): string[] {
  const lines: string[] = []
  for (let n = 0, chars = header.length; ; n++) {
    const next = makeLine(n)
    chars += next.length + 1
    if (chars >= RECORDING_CHARS_MAX) return lines
    lines.push(next)
  }
}

const builders: { readonly [description: string]: () => string[] } = {
  'a round of a whole day': () => [watermarkLine(TIME_MS_MAX)],
  'a million empty lines of time': () => fillToLimit(() => watermarkLine(1_000)),
  'all at once in one moment': () =>
    fillToLimit(n => inputLine({ kind: 'act', atMs: 5_000, seat: n % NODES, action: { kind: 'start-election' } })),
  'an act every millisecond': () =>
    fillToLimit(n => inputLine({ kind: 'act', atMs: 5_000 + n, seat: n % NODES, action: { kind: 'start-election' } })),
  'a world of 50 million characters': () => [
    ...seats.map(seat =>
      inputLine({
        kind: 'seat',
        atMs: 0,
        seat,
        playedBy: 'bot',
        leaves: Array.from({ length: 20_000 }, (_, n) => 'x'.repeat(350) + n),
      }),
    ),
    watermarkLine(TIME_MS_MAX),
  ],
}

/** Yields each hostile recording's description and gzip file. */
export function* hostileRecordings(): Generator<[description: string, file: Buffer], void, void> {
  for (const [description, lines] of Object.entries(builders))
    yield [description, gzipSync(`${[header, ...lines()].join('\n')}\n`, { level: 1 })]
  yield [
    'a file that unpacks to gigabytes',
    Buffer.concat(Array.from({ length: 40 }, () => gzipSync(Buffer.alloc(RECORDING_CHARS_MAX)))),
  ]
}
