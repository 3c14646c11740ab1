import { digestHex, mixValue } from '#shared/sim/engine/digest.ts'
import { draw, drawBetween, scaleToRange, threefry } from '#shared/sim/engine/random.ts'
import { finalizeHash, hashOneOffText, hashText, checksumHex, mix } from '#shared/sim/engine/hash.ts'
import { sampleLatencyMs } from '#shared/sim/network/latency.ts'
import type { LatencyDistribution } from '#shared/sim/model/types.ts'

/**
 * Digests of the arithmetic that the simulation relies on, including edge cases that a run seldom reaches. When a
 * replay differs between engines, the differing table identifies the operation.
 */

/** Values at which signed, unsigned and wider arithmetic differ. */
const UINT32_EDGES: readonly number[] = [
  0, 1, 2, 0xff, 0xffff, 0x10000, 0x7fffffff, 0x80000000, 0x80000001, 0xfffffffe, 0xffffffff,
]
const NUMBERS: readonly number[] = [
  0,
  -0,
  1,
  -1,
  0.1,
  -0.1,
  0.1 + 0.2,
  1 / 3,
  2.5,
  1e-7,
  1e21,
  123456789.123,
  2 ** 31 - 1,
  2 ** 31,
  -(2 ** 31),
  2 ** 32,
  -(2 ** 32) - 1,
  Number.MAX_SAFE_INTEGER,
  Number.MIN_SAFE_INTEGER,
  2 ** 53,
  Number.MAX_VALUE,
  Number.MIN_VALUE,
  Number.EPSILON,
  Infinity,
  -Infinity,
  NaN,
]
const TEXTS: readonly string[] = [
  '',
  'A',
  'A>C ask-vote 3 #1',
  '\u0000',
  '\u00e9',
  'e\u0301',
  '\u00df',
  'I\u0307',
  '\ud83d\udce6',
  '\ud800',
  '\udc00\ud800',
  '\u2028',
  '\ufeff',
  'x'.repeat(32),
  'x'.repeat(33),
  '\u6f22'.repeat(5_000),
]
/** The type requires samples of every latency distribution. */
const SHAPES: {
  readonly [Name in LatencyDistribution['shape']]: readonly Extract<LatencyDistribution, { shape: Name }>[]
} = {
  constant: [
    { shape: 'constant', ms: 0 },
    { shape: 'constant', ms: 40 },
  ],
  uniform: [
    { shape: 'uniform', minMs: 0, maxMs: 1 },
    { shape: 'uniform', minMs: 200, maxMs: 600 },
    { shape: 'uniform', minMs: 3, maxMs: 60_000 },
  ],
  'log-normal': [
    { shape: 'log-normal', medianMs: 2_500, minMs: 1_500, maxMs: 6_000 },
    { shape: 'log-normal', medianMs: 7, minMs: 0, maxMs: 10_000 },
    { shape: 'log-normal', medianMs: 30_000, minMs: 0, maxMs: 300_000 },
  ],
  tail: (['normal', 'exponential', 'log-normal', 'pareto'] as const).flatMap(of => [
    { shape: 'tail' as const, of, medianMs: 2_500, spreadMs: 1_000 },
    { shape: 'tail' as const, of, medianMs: 1, spreadMs: 20_000 },
    { shape: 'tail' as const, of, medianMs: 40_000, spreadMs: 0 },
  ]),
}
const DRAWS = 20_000
const drawn = Array.from({ length: DRAWS }, (_, n) => draw(7, 'engines', 0, n))
/** Random-number inputs: edge cases, evenly spaced values and random ones. */
const GRID: readonly number[] = [...UINT32_EDGES, ...Array.from({ length: 4_096 }, (_, n) => n * 1_048_575), ...drawn]

/** Hashes each value together with its index. */
function digestOf(values: Iterable<unknown>): string {
  let h = 0
  let count = 0
  for (const value of values) h = mixValue(mix(h, count++), value)
  return digestHex([finalizeHash(h), count])
}

function* threefryOutputs(): Generator<number> {
  for (const k0 of UINT32_EDGES)
    for (const k1 of UINT32_EDGES)
      for (const c0 of UINT32_EDGES)
        for (const c1 of UINT32_EDGES) {
          yield threefry(k0, k1, c0, c1)
          yield threefry(k0, k1, c0, c1, true)
        }
}

function* drawnBetween(): Generator<number> {
  for (const seed of [0, 1, 2 ** 31, 2 ** 32 + 5, Number.MAX_SAFE_INTEGER]) {
    for (const text of TEXTS) for (const key of UINT32_EDGES) yield drawBetween(seed, text, key, 3, -1_000, 1_000)
  }
  for (const bits of GRID) yield scaleToRange(bits, -3, 2 ** 21 - 5)
}

function* hashes(): Generator<number | string> {
  for (const text of TEXTS) yield* [hashOneOffText(text), hashText(text), hashText(text), checksumHex(text)]
  for (const h of UINT32_EDGES) for (const k of UINT32_EDGES) yield* [mix(h, k), finalizeHash(mix(h, k))]
}

/** Yields fractions of many magnitudes. The digest hashes them as text, so this tests number formatting. */
function* fractions(): Generator<number> {
  for (const bits of drawn) yield* [bits / 3, bits / 1_000, bits * 2 ** -60, bits * 1e15 + 0.5]
}

function* oddValues(): Generator<unknown> {
  yield* NUMBERS
  yield* TEXTS
  yield* [
    true,
    false,
    null,
    [],
    {},
    [[]],
    [null],
    { a: undefined },
    { 10: 1, 9: 2, b: 3, a: 4 },
    { '': [{ '\u00e9': -0 }] },
    { __proto: [1, 'a', { b: null }] },
  ]
  for (const number of NUMBERS) for (const text of TEXTS) yield { [text]: [number, { n: number }] }
}

/** Returns the digest of each table, by name. */
export function tables(): Record<string, string> {
  const latencies = Object.entries(SHAPES).map(([name, shapes]): [string, string] => [
    `latency ${name}`,
    digestOf(shapes.flatMap(shape => GRID.map(bits => sampleLatencyMs(shape, bits)))),
  ])
  return {
    threefry: digestOf(threefryOutputs()),
    'draws between bounds': digestOf(drawnBetween()),
    hashes: digestOf(hashes()),
    fractions: digestOf(fractions()),
    'odd values': digestOf(oddValues()),
    ...Object.fromEntries(latencies),
  }
}
