import { missions } from '#shared/missions/index.ts'
import { RawBytes } from './msgpack.ts'
import { encodeFrame, encodeMessage, OPCODE } from './raw-socket.ts'

/** Generates WebSocket frames from a seed: nearly valid messages, which get deep into the server, and raw noise. */

type Rng = (bound: number) => number

/** Returns a seeded generator of integers below `bound`. */
function createRng(seed: number): Rng {
  let state = seed | 0
  return bound => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) % bound
  }
}

const pick = <T>(rng: Rng, items: readonly T[]): T => items[rng(items.length)] as T

const EDGE_CASE_VALUES: readonly unknown[] = [
  null,
  true,
  false,
  0,
  -1,
  1,
  2,
  99,
  1e9,
  2 ** 53,
  -(2 ** 63),
  0.5,
  NaN,
  Infinity,
  '',
  'A',
  'B',
  'G',
  'Z',
  'leader',
  'start-election',
  '__proto__',
  'constructor',
  '\u0000',
  '\u202e',
  '🦊'.repeat(50),
  'x'.repeat(900),
  '9'.repeat(30),
  [],
  [[]],
  ['A'],
  ['A', 'B', 'C'],
  {},
  { kind: 'start-election' },
  { a: { b: { c: { d: { e: { f: 1 } } } } } },
  Array.from({ length: 300 }, (_, index) => index),
  JSON.parse('{"__proto__":{"polluted":1}}'),
]
/**
 * A date, a big integer, a set, an error, a regular expression and a cyclic array, in MessagePack. The server closes
 * the connection for each.
 */
const EXTENSION_VALUES: readonly RawBytes[] = [
  [0xd6, 0xff, 1, 2, 3, 4],
  [0xcf, 255, 255, 255, 255, 255, 255, 255, 255],
  [0xd4, 0x73, 0, 0x91, 1],
  [0xd4, 0x65, 0, 0x92, 0xa1, 65, 0xa1, 66],
  [0xd4, 0x78, 0, 0x92, 0xa2, 46, 42, 0xa1, 103],
  [0xd6, 0x69, 0, 0, 0, 1, 0x91, 0xd6, 0x70, 0, 0, 0, 1],
].map(bytes => new RawBytes(Uint8Array.from(bytes)))

const actions = [
  ...new Set(
    Object.values(missions).flatMap(mission =>
      Object.entries(mission.protocol.actions).map(([kind, { fields }]) =>
        JSON.stringify({ kind, ...Object.fromEntries(Object.keys(fields).map(name => [name, 1])) }),
      ),
    ),
  ),
]
const plan = {
  format: 'netsplit-plan/1',
  title: 'Made up',
  missionId: null,
  seed: null,
  steps: [
    {
      do: 'fault',
      id: 'a',
      atMs: 10,
      type: 'loss',
      params: { from: ['all'], to: ['any'], share: 50 },
      durationMs: 900,
      when: { kind: 'leader', forMs: 10 },
    },
  ],
}
const COMMANDS: readonly object[] = [
  { kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 900 },
  { kind: 'fault', cluster: null, type: 'loss', params: { from: ['A'], to: ['B'], share: 50 }, durationMs: 900 },
  { kind: 'fault', cluster: null, type: 'clock-bump', params: { nodes: ['A'], byMs: 900 }, durationMs: null },
  { kind: 'heal', cluster: 0, id: 'h1-fuzz' },
  { kind: 'halt', cluster: null },
  { kind: 'heal-all', cluster: null },
  { kind: 'cancel-fault', cluster: null, id: 'plan0' },
  { kind: 'plan', plan },
  { kind: 'set-clocks', cluster: null },
  { kind: 'resume' },
  { kind: 'speed', speed: 4 },
  { kind: 'step', cluster: 0 },
  { kind: 'rename', student: 'x', name: 'Y' },
  { kind: 'move', student: 'x', cluster: 0, seat: 1 },
  { kind: 'bot', student: 'x', on: true },
  { kind: 'message', student: null, text: 'Hello' },
  { kind: 'ask', text: 'Who?', options: ['A', 'B'] },
  { kind: 'close-question' },
  { kind: 'vote-again' },
  { kind: 'show-attack' },
  { kind: 'predict-attack' },
  { kind: 'mark-answer', right: { option: 1, why: 'It was cut off.' } },
  { kind: 'dismiss' },
  { kind: 'scores', live: true },
  { kind: 'projector-faults', hidden: true },
  { kind: 'set-up', missionId: 'election', level: 'L1', clusterSize: 5 },
  { kind: 'brief' },
  { kind: 'start', chaos: true },
]

/** Replaces or deletes one property at a random depth. */
function mutate(rng: Rng, value: object): void {
  const names = Object.keys(value)
  const name = pick(rng, [...names, 'more'])
  const inner = (value as { [name: string]: unknown })[name]
  if (typeof inner === 'object' && inner !== null && rng(3) > 0) return mutate(rng, inner)
  if (rng(6) === 0) delete (value as { [name: string]: unknown })[name]
  // Clone it, because it may be mutated later.
  else (value as { [name: string]: unknown })[name] = structuredClone(pick(rng, EDGE_CASE_VALUES))
}

/** Returns a frame with a decodable student or instructor message, usually mutated. */
export function fuzzMessage(seed: number, sender: 'student' | 'instructor'): Buffer {
  const rng = createRng(seed)
  const seq = 1 + rng(1_000_000)
  const [type, body]: [string, object] =
    sender === 'instructor' && rng(8) > 0
      ? ['command', { seq, command: structuredClone(pick(rng, COMMANDS)) }]
      : pick<() => [string, object]>(rng, [
          () => ['act', { seq, action: JSON.parse(pick(rng, actions)) as object }],
          () => ['act', { seq, action: JSON.parse(pick(rng, actions)) as object }],
          () => ['answer', { seq, question: 1, option: 0, confidence: 50 }],
          () => ['watch', { cluster: rng(9) }],
          () => ['look', { cluster: 0, seat: rng(9) }],
          () => [
            'propose',
            { seq, missionId: 'quorum-store', run: 1, setting: { readQuorum: rng(7), writeQuorum: 2 } },
          ],
          () => ['table', { seq, table: rng(4) }],
          () => ['resync', {}],
          () => ['ping', { n: 1 }],
          () => [pick(rng, ['shout', '*', '__proto__', '']), { seq }],
        ])()
  for (let times = rng(3); times > 0; times--) mutate(rng, body)
  return encodeFrame(OPCODE.bytes, encodeMessage(type, body))
}

/** Returns bytes that may be neither a message nor a frame. The server may close the connection in response. */
export function fuzzBytes(seed: number): Buffer {
  const rng = createRng(seed)
  const bytes = Buffer.from(fuzzMessage(seed, 'student'))
  const payload = Buffer.from(Array.from({ length: rng(300) }, () => rng(256)))
  switch (rng(6)) {
    case 0:
      return payload
    case 1:
      return encodeFrame(OPCODE.bytes, payload)
    case 2:
      return encodeFrame(OPCODE.bytes, Buffer.concat([encodeMessage('act'), payload]))
    case 3:
      return encodeFrame(
        OPCODE.bytes,
        encodeMessage('act', { seq: 1, action: { kind: 'start-election', more: pick(rng, EXTENSION_VALUES) } }),
      )
    case 4:
      return encodeFrame(rng(16), payload.subarray(0, 125), rng(256))
    default:
      // Corrupt bytes after the frame header.
      for (let times = 1 + rng(4); times > 0; times--) bytes[8 + rng(Math.max(1, bytes.length - 8))] = rng(256)
      return bytes
  }
}
