import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { faultRegistry } from '#shared/faults/index.ts'
import { NODE_SELECTORS } from '#shared/chaos/selectors.ts'
import { randomStepsForRound } from '#shared/chaos/random-plan.ts'
import { parsePlan, validatePlan } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlanError } from '#shared/chaos/plan-errors.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { PLAN_CHARS_MAX, PLAN_STEPS_MAX } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { FaultField } from '#shared/sim/model/fault.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../helpers/english.ts'
import { inLanguage } from '../../helpers/in-language.ts'
import { propertyRuns, sampleCases, seedsUpTo } from '../../helpers/sample-sizes.ts'
import { testPlanOf } from '../missions/test-plans.ts'

const election = missions['election'] as Mission
const lenient: Mission = {
  ...election,
  faults: { ...election.faults, allowsClockFaults: true },
}

const partitionStep: PlannedFault = {
  do: 'fault',
  id: 'cut',
  atMs: 20_000,
  type: 'partition',
  params: { side: ['leader'] },
  durationMs: 30_000,
  when: { kind: 'leader', forMs: 5_000 },
}
const lossy: PlannedFault = {
  do: 'fault',
  atMs: 40_000,
  type: 'loss',
  params: { from: ['all'], to: ['A', 'any'], share: 12 },
  durationMs: null,
  when: { kind: 'after', fault: 'cut', ms: 1_000 },
}
const plan: FaultPlan = {
  format: PLAN_FORMAT,
  title: 'Isolate whoever leads',
  missionId: 'election',
  seed: 7,
  steps: [partitionStep, { do: 'halt', atMs: 180_000 }, lossy],
}

const errorOf = (value: unknown, target = {}): PlanError | null => {
  const result = parsePlan(missions, value, target)
  return result.ok ? null : result.error
}

// Arbitrary plans, covering every fault, selectors, node ids and conditions.

function arbitraryValue(field: FaultField): fc.Arbitrary<Json> {
  switch (field.type) {
    case 'nodes':
      return fc.oneof(
        fc.constantFrom(...Object.keys(NODE_SELECTORS)).map(selector => [selector]),
        fc.subarray(['A', 'B', 'C', 'D'], { minLength: 1 }),
      )
    case 'node':
      return fc.constantFrom('A', 'E', 'leader', 'any')
    case 'integer':
      return fc.integer({ min: field.min, max: field.max })
    case 'choice':
      return fc.constantFrom(...field.options)
  }
}

const arbitraryFaultStep = (index: number): fc.Arbitrary<PlannedFault> =>
  fc.constantFrom(...Object.keys(faultRegistry)).chain(type => {
    const fault = faultRegistry[type]!
    const conditions: fc.Arbitrary<PlanCondition>[] = [
      fc.record({ kind: fc.constant('leader' as const), forMs: fc.nat(60_000) }),
      fc.record({ kind: fc.constant('no-leader' as const), forMs: fc.nat(60_000) }),
      fc.record({
        kind: fc.constant('violation' as const),
        invariant: fc.constantFrom(null, ...Object.keys(election.scoring.invariants)),
      }),
      ...(index === 0
        ? []
        : [fc.record({ kind: fc.constant('after' as const), fault: fc.constant('s0'), ms: fc.nat(60_000) })]),
    ]
    return fc
      .record({
        do: fc.constant('fault' as const),
        id: fc.constant(`s${index}`),
        atMs: fc.nat(300_000),
        type: fc.constant(type),
        params: fc.record(
          Object.fromEntries(Object.entries(fault.fields).map(([name, field]) => [name, arbitraryValue(field)])),
        ),
        durationMs: fault.canLastUntilHealed
          ? fc.option(fc.integer({ min: 1, max: fault.durationMsMax }))
          : fc.integer({ min: 1, max: fault.durationMsMax }),
        when: fc.option(fc.oneof(...conditions), { nil: undefined }),
      })
      .map(({ when, ...step }): PlannedFault => (when === undefined ? step : { ...step, when }))
  })
const plans: fc.Arbitrary<FaultPlan> = fc.nat(8).chain(count =>
  fc.record({
    format: fc.constant(PLAN_FORMAT),
    title: fc.constantFrom('A', 'Über „Chaos“ 🐒', 'x'.repeat(80)),
    missionId: fc.constantFrom(null, 'election'),
    seed: fc.option(fc.maxSafeNat()),
    steps: fc.tuple(
      ...Array.from({ length: count }, (_, index): fc.Arbitrary<PlanStep> =>
        index === 0
          ? arbitraryFaultStep(0)
          : fc.oneof(
              { weight: 5, arbitrary: arbitraryFaultStep(index) },
              { weight: 1, arbitrary: fc.record({ do: fc.constant('halt' as const), atMs: fc.nat(300_000) }) },
            ),
      ),
    ),
  }),
)

describe('plan files', { tags: 'slow' }, () => {
  test('round-trip through encoding and parsing', async () => {
    const runs = propertyRuns({ test: 500, soak: 2_000 })
    let accepted = 0
    await fc.assert(
      fc.property(plans, item => {
        const result = parsePlan(missions, encodePlan(item), { mission: lenient })
        // Random nodes may form invalid parameters. An accepted plan must round-trip unchanged.
        expect(result.ok ? 'steps[0].params' : formatPlanError(result.error)).toMatch(/^steps\[\d\]\.params/)
        if (!result.ok) return
        accepted++
        expect(result.plan).toEqual(item)
        expect(encodePlan(result.plan)).toBe(encodePlan(item))
      }),
      runs,
    )
    expect(accepted).toBeGreaterThan(runs.numRuns / 5)
  })

  test('encode to the same text regardless of field order', () => {
    const reverseKeys = (value: unknown): unknown =>
      value === null || typeof value !== 'object' || Array.isArray(value)
        ? Array.isArray(value)
          ? value.map(reverseKeys)
          : value
        : Object.fromEntries(
            Object.entries(value)
              .toReversed()
              .map(([name, item]) => [name, reverseKeys(item)]),
          )
    const result = parsePlan(missions, JSON.stringify(reverseKeys(plan)))
    expect(result).toEqual({ ok: true, plan })
    expect(result.ok && encodePlan(result.plan)).toBe(encodePlan(plan))
    expect(encodePlan(plan).split('\n')).toHaveLength(12)
  })

  test('accept the default and random plans of every mission', () => {
    for (const [id, mission] of Object.entries(missions)) {
      for (let nodes = mission.setup.nodes.min; nodes <= mission.setup.nodes.max; nodes++) {
        expect(
          validatePlan(missions, { ...plan, missionId: id, steps: testPlanOf(mission) }, { mission, nodes }),
        ).toBeNull()
        for (const seed of sampleCases(seedsUpTo(40), 3))
          expect(
            errorOf(encodePlan({ ...plan, missionId: id, steps: randomStepsForRound(mission, seed, nodes, 300_000) }), {
              mission,
              nodes,
            }),
          ).toBeNull()
      }
    }
  })
})

describe('plan errors name the offending path', () => {
  const step = (more: object): object => ({ ...plan, steps: [partitionStep, { ...lossy, ...more }] })
  const condition = (when: unknown): object => step({ when })
  const cases: [name: string, value: unknown, error: string | RegExp][] = [
    [
      'another version',
      { ...plan, format: 'netsplit-plan/2' },
      'format is "netsplit-plan/2"; this program reads netsplit-plan/1.',
    ],
    ['no version', { ...plan, format: undefined }, 'format is missing; this program reads netsplit-plan/1.'],
    ['no object', '7', 'The plan must be an object, not 7.'],
    ['no JSON', '{"format": ', /^The plan is not valid JSON: .+[^.]\.$/],
    ['no JSON, on several lines', '{\n  "format": x\n}\n', /^The plan is not valid JSON: [^\n]+\.$/],
    ['no JSON, but bytes', '\u001b[2J\u0000', /^The plan is not valid JSON: \P{C}+\.$/u],
    ['a list', [], 'format is missing; this program reads netsplit-plan/1.'],
    ['no title', { ...plan, title: '' }, 'title must be a line of 1 to 80 characters, not "".'],
    ['a title of two lines', { ...plan, title: 'a\nb' }, 'title must be a line of 1 to 80 characters, not "a\\nb".'],
    [
      'an unknown mission',
      { ...plan, missionId: 'chess' },
      `missionId must be one of ${Object.keys(missions).join(', ')}, or null, not "chess".`,
    ],
    ['a seed that is none', { ...plan, seed: 1.5 }, /^seed must be a whole number from 0 to \d+, or null, not 1.5\.$/],
    ['an unknown field', { ...plan, author: 'me' }, 'author: there is no such field.'],
    ['no steps', { ...plan, steps: undefined }, 'steps must be a list of at most 40 steps; it is missing.'],
    [
      'too many steps',
      { ...plan, steps: Array.from({ length: PLAN_STEPS_MAX + 1 }, () => ({ do: 'halt', atMs: 1 })) },
      'steps must be a list of at most 40 steps, not a list of 41.',
    ],
    ['an unknown deed', step({ do: 'explode' }), 'steps[1].do must be one of fault, halt, not "explode".'],
    ['a step that is none', { ...plan, steps: [partitionStep, 7] }, 'steps[1] must be an object, not 7.'],
    ['an unknown field of a step', step({ colour: 'red' }), 'steps[1].colour: there is no such field.'],
    [
      'a halt with more',
      { ...plan, steps: [{ do: 'halt', atMs: 5, id: 'x' }] },
      'steps[0].id: there is no such field.',
    ],
    [
      'no time',
      step({ atMs: undefined }),
      'steps[1].atMs must be a whole number from 0 to 86400000 ms; it is missing.',
    ],
    ['half a ms', step({ atMs: 1.5 }), 'steps[1].atMs must be a whole number from 0 to 86400000 ms, not 1.5.'],
    [
      'a time before the round',
      step({ atMs: -1 }),
      'steps[1].atMs must be a whole number from 0 to 86400000 ms, not -1.',
    ],
    [
      'an unknown fault',
      step({ type: 'earthquake' }),
      /^steps\[1\]\.type must be one of partition, .+, not "earthquake"\.$/,
    ],
    [
      'what every object has',
      step({ type: 'constructor' }),
      /^steps\[1\]\.type must be one of .+, not "constructor"\.$/,
    ],
    [
      'too much loss',
      step({ params: { ...lossy.params, share: 120 } }),
      'steps[1].params.share must be a whole number from 1 to 100 %, not 120.',
    ],
    [
      'no share',
      step({ params: { from: ['all'], to: ['all'] } }),
      'steps[1].params.share must be a whole number from 1 to 100 %; it is missing.',
    ],
    [
      'an unknown parameter',
      step({ params: { ...lossy.params, colour: 1 } }),
      'steps[1].params.colour: This fault has no parameter "colour".',
    ],
    [
      'a parameter that every object has',
      step({ params: { ...lossy.params, constructor: 1 } }),
      'steps[1].params.constructor: This fault has no parameter "constructor".',
    ],
    [
      'a prototype as a parameter',
      JSON.stringify(plan).replace('"share":12', '"share":12,"__proto__":{}'),
      'steps[2].params.__proto__: there is no such field.',
    ],
    [
      'an unknown word',
      step({ params: { ...lossy.params, from: ['all', 'chef'] } }),
      /^steps\[1\]\.params\.from\[1\] must be a node, .+, or one of leader, .+, not "chef"\.$/,
    ],
    [
      'a word where a list of them is expected',
      step({ params: { ...lossy.params, to: 'leader' } }),
      'steps[1].params.to must list some of the nodes A, B, C, D, E, each once, not "leader".',
    ],
    [
      'both sides of a cut',
      { ...plan, steps: [{ ...partitionStep, params: { side: ['leader', 'others'] } }] },
      'steps[0].params.side must list some, not all, of the nodes A, B, C, D, E, each once, not a list of 2.',
    ],
    [
      'an unknown word for one node',
      { ...plan, steps: [{ ...partitionStep, type: 'bridge', params: { bridge: 'chef', side: ['A'] } }] },
      /^steps\[0\]\.params\.bridge must be a node, .+, or one of leader, .+, not "chef"\.$/,
    ],
    [
      'parameters that do not go together',
      { ...plan, steps: [{ ...partitionStep, type: 'bridge', params: { bridge: 'A', side: ['A', 'B'] } }] },
      'steps[0].params: The bridge cannot be on either side.',
    ],
    [
      'parameters deep down',
      step({ params: { from: [['A']] } }),
      'steps[1].params.from must be a plain value or a list of them, not a list of 1.',
    ],
    [
      'a choice that there is not',
      {
        ...plan,
        steps: [
          { ...partitionStep, type: 'rate', params: { from: ['A'], to: ['B'], perMinute: 5, queue: 1, drop: 'all' } },
        ],
      },
      'steps[0].params.drop must be one of newest, oldest, not "all".',
    ],
    [
      'a crash without end',
      { ...plan, steps: [{ ...partitionStep, type: 'crash', params: { nodes: ['leader'] }, durationMs: null }] },
      'steps[0].durationMs: This fault needs a duration of at most 30000 ms.',
    ],
    [
      'a pause of an hour',
      { ...plan, steps: [{ ...partitionStep, type: 'pause', params: { nodes: ['leader'] }, durationMs: 3_600_000 }] },
      'steps[0].durationMs: This fault lasts from 1 to 45000 ms.',
    ],
    [
      'a fault that the mission does not allow',
      { ...plan, steps: [{ ...partitionStep, type: 'clock-bump', params: { nodes: ['any'], byMs: 500 } }] },
      /^steps\[0\]\.type: In this mission clocks cannot be changed/,
    ],
    [
      'two steps of one id',
      { ...plan, steps: [partitionStep, { ...lossy, id: 'cut' }] },
      'steps[1].id: steps[0] is named "cut" already.',
    ],
    [
      'an id that another step has by its place',
      {
        ...plan,
        steps: [
          { ...partitionStep, id: 'plan1' },
          { ...lossy, when: { kind: 'leader', forMs: 1 } },
        ],
      },
      'steps[1].id: steps[0] is named "plan1" already.',
    ],
    [
      'an id that a later halt has by its place',
      {
        ...plan,
        steps: [
          { ...partitionStep, id: 'plan1' },
          { do: 'halt', atMs: 9_000 },
        ],
      },
      'steps[0].id: steps[1] is named "plan1" already.',
    ],
    [
      'an id that an earlier halt has by its place',
      {
        ...plan,
        steps: [
          { do: 'halt', atMs: 9_000 },
          { ...partitionStep, id: 'plan0' },
        ],
      },
      'steps[1].id: steps[0] is named "plan0" already.',
    ],
    [
      'an id with a dot',
      { ...plan, steps: [{ ...partitionStep, id: 'p1.cut' }] },
      'steps[0].id must be a name of 1 to 40 letters, digits and dashes, not "p1.cut".',
    ],
    [
      'an unknown condition',
      condition({ kind: 'friday' }),
      'steps[1].when.kind must be one of leader, no-leader, holder-at-work, lease-checked, after, violation, reached, not "friday".',
    ],
    ['a condition that is none', condition('leader'), 'steps[1].when must be an object, not "leader".'],
    [
      'a condition of another kind',
      condition({ kind: 'leader', ms: 5 }),
      'steps[1].when.forMs must be a whole number from 0 to 86400000 ms; it is missing.',
    ],
    [
      'a condition on an unknown step',
      condition({ kind: 'after', fault: 'cat', ms: 5 }),
      'steps[1].when.fault must be another step, one of cut, not "cat".',
    ],
    [
      'a condition on itself',
      condition({ kind: 'after', fault: 'plan1', ms: 5 }),
      'steps[1].when.fault must be another step, one of cut, not "plan1".',
    ],
    [
      'two steps that wait for each other',
      {
        ...plan,
        steps: [
          { ...partitionStep, when: { kind: 'after', fault: 'plan1', ms: 5 } },
          { ...lossy, when: { kind: 'after', fault: 'cut', ms: 5 } },
        ],
      },
      'steps[0].when.fault: these steps wait for each other, so none begins: cut > plan1 > cut.',
    ],
    [
      'a circle behind other steps',
      {
        ...plan,
        steps: [
          partitionStep,
          { ...lossy, when: { kind: 'after', fault: 'a', ms: 5 } },
          { ...lossy, id: 'a', when: { kind: 'after', fault: 'c', ms: 5 } },
          { ...lossy, id: 'b', when: { kind: 'after', fault: 'a', ms: 5 } },
          { ...lossy, id: 'c', when: { kind: 'after', fault: 'b', ms: 5 } },
        ],
      },
      'steps[2].when.fault: these steps wait for each other, so none begins: a > c > b > a.',
    ],
    [
      'an unknown invariant',
      condition({ kind: 'violation', invariant: 'honesty' }),
      /^steps\[1\]\.when\.invariant must be one of .+, or null, not "honesty"\.$/,
    ],
    [
      'a plan as long as a book',
      {
        ...plan,
        steps: Array.from({ length: 40 }, (_, n) => ({
          ...lossy,
          id: `a-rather-long-name-for-a-step-${n}`,
          when: { kind: 'leader', forMs: 1 },
        })),
      },
      new RegExp(`^steps: the plan has \\d+ characters without whitespace; at most ${PLAN_CHARS_MAX} `),
    ],
    ['a text as long as a library', ' '.repeat(100_000), 'The plan has more than 65536 characters.'],
  ]
  test.each(cases)('%s', (_name, value, error) => {
    const planError = errorOf(typeof value === 'string' ? value : JSON.stringify(value))
    const errorText = planError && formatPlanError(planError)
    expect(errorText).toMatch(error)
    expect(typeof error === 'string' ? errorText : error).toBe(error)
  })

  const more: typeof cases = [
    ['a type that is no name', step({ type: 7 }), ''],
    ['an invariant that is no name', condition({ kind: 'violation', invariant: 7 }), ''],
    ['a mission that is no name', { ...plan, missionId: 7 }, ''],
    [
      'a condition on nothing',
      { ...plan, steps: [{ ...partitionStep, when: { kind: 'after', fault: 'x', ms: 5 } }] },
      '',
    ],
    ['neither one side nor all', { ...plan, steps: [{ ...partitionStep, params: {} }] }, ''],
    ['a word as long as a page', step({ params: { side: 'x'.repeat(9_000) } }), ''],
    ['a list as long as a page', step({ params: { side: Array.from({ length: 99 }, () => 'A') } }), ''],
  ]
  const errors = [...cases, ...more].flatMap(([, value]) => {
    const result = parsePlan(missions, typeof value === 'string' ? value : JSON.stringify(value))
    return result.ok ? [] : [result.error]
  })
  const otherErrors: readonly PlanError[] = [
    { code: 'other-mission', planMission: 'election', mission: 'other' },
    { code: 'wrong-shape' },
    { code: 'not-json', reason: null },
  ]
  test.each([...errors, ...otherErrors].map((error): [string, PlanError] => [formatPlanError(error), error]))(
    'in Spanish: %s',
    (english, error) => {
      const spanish = inLanguage('es', () => formatPlanError(error))
      // Paths and option names are the same in every language, and the JSON error comes from the browser.
      expect(
        findEnglishWord(
          spanish.replace(/steps\[\S*|^steps|(?<=uno de ).*?(?=, or? null|, no "|;|\.$)|(?<=JSON: ).*$/gu, ''),
        ),
      ).toBeNull()
      expect(spanish).not.toBe(english)
      expect([extractInterpolatedValues(spanish), /steps\[[^\s:]*/.exec(spanish)?.[0]]).toEqual([
        extractInterpolatedValues(english),
        /steps\[[^\s:]*/.exec(english)?.[0],
      ])
      for (const text of [english, spanish]) expect(text).not.toMatch(/undefined|null\.|NaN|\[object|\{\d\}/)
    },
  )

  test('rejects a plan that does not fit the mission or the cluster size', () => {
    expect(errorOf(plan, { mission: { ...election, id: 'other' } })).toEqual({
      code: 'other-mission',
      planMission: 'election',
      mission: 'other',
    })
    const large = { ...plan, steps: [{ ...partitionStep, params: { side: ['G'] } }] }
    expect([errorOf(large), errorOf(large, { nodes: 7 })]).toEqual([null, null])
    expect(errorOf(large, { mission: election, nodes: 5 })).toEqual({
      code: 'must-be',
      path: 'steps[0].params.side',
      expected: { code: 'nodes', nodes: ['A', 'B', 'C', 'D', 'E'], proper: true },
      actual: { code: 'list', length: 1 },
    })
    expect(errorOf({ ...plan, steps: [{ ...partitionStep, params: { side: ['K'] } }] })).toMatchObject({
      code: 'must-be',
      path: 'steps[0].params.side',
      expected: { code: 'nodes' },
    })
    const ring = { ...plan, steps: [{ ...partitionStep, type: 'ring', params: {} }] }
    expect(errorOf(ring, { mission: election, nodes: 4 })).toBeNull()
    expect(errorOf(ring, { mission: election, nodes: 3 })).toEqual({
      code: 'refused',
      path: 'steps[0].params',
      refusal: { code: 'invalid', why: 'ring-too-small' },
    })
    const withClockFault = {
      ...plan,
      missionId: null,
      steps: [{ ...partitionStep, type: 'clock-bump', params: { nodes: ['any'], byMs: 500 } }],
    }
    expect([errorOf(withClockFault), errorOf(withClockFault, { mission: lenient })]).toEqual([null, null])
    expect(errorOf(withClockFault, { mission: election })).toEqual({
      code: 'refused',
      path: 'steps[0].type',
      refusal: { code: 'bent-clocks' },
    })
  })
})

describe('parsing corrupted plans', () => {
  const junk: fc.Arbitrary<unknown> = fc.oneof(
    fc.constantFrom<unknown>(
      null,
      true,
      '',
      'leader',
      'A',
      0,
      -1,
      1.5,
      1e300,
      NaN,
      [],
      {},
      ['A'],
      [[]],
      { kind: 'after' },
      undefined,
      '\u0000',
      'x'.repeat(9_000),
    ),
    fc.anything(),
  )

  /** Returns the path of every nested value. */
  const pathsIn = (value: unknown, path: (string | number)[] = []): (string | number)[][] => [
    path,
    ...(value === null || typeof value !== 'object'
      ? []
      : Array.isArray(value)
        ? value.flatMap((item, at) => pathsIn(item, [...path, at]))
        : Object.entries(value).flatMap(([name, item]) => pathsIn(item, [...path, name]))),
  ]

  function mutate(
    value: unknown,
    path: readonly (string | number)[],
    how: 'replace' | 'drop' | 'add',
    by: unknown,
  ): unknown {
    const copy = structuredClone(value)
    const name = path.at(-1)
    let at = copy as { [name: string | number]: unknown }
    for (const item of path.slice(0, -1)) at = at[item] as typeof at
    if (name === undefined) return by
    if (how === 'replace') at[name] = by
    else if (how === 'drop') delete at[name]
    else at[`${name}x`] = by
    return copy
  }

  test('never throws on a mutated value, and reports a path within the plan', { tags: 'slow' }, async () => {
    const paths = pathsIn(plan).slice(1)
    let refused = 0
    await fc.assert(
      fc.property(
        fc.constantFrom(...paths),
        fc.constantFrom('replace' as const, 'drop' as const, 'add' as const),
        junk,
        (path, how, by) => {
          let damaged: unknown
          try {
            damaged = mutate(plan, path, how, by)
          } catch {
            return
          }
          const result = parsePlan(missions, damaged)
          if (result.ok) return
          refused++
          const errorText = formatPlanError(result.error)
          expect(errorText).toMatch(/^(format|title|missionId|seed|steps|[a-zA-Z]+x)\b.*\.$/s)
          // The error names the mutated field, or a step that no longer fits it.
          const top = String(path[0])
          expect(errorText.startsWith(top) || errorText.startsWith('steps'), `${path.join('.')}: ${errorText}`).toBe(
            true,
          )
        },
      ),
      propertyRuns({ test: 3_000, soak: 15_000 }),
    )
    expect(refused).toBeGreaterThan(1_500)
  })

  test('never throws on mutated text or arbitrary values', { tags: 'slow' }, async () => {
    const text = encodePlan(plan)
    await fc.assert(
      fc.property(fc.nat(text.length), fc.nat(20), fc.string({ maxLength: 5 }), (at, deleteCount, inserted) => {
        const result = parsePlan(missions, text.slice(0, at) + inserted + text.slice(at + deleteCount))
        expect(result.ok ? '.' : formatPlanError(result.error)).toMatch(/\.$/)
      }),
      propertyRuns({ test: 2_000, soak: 10_000 }),
    )
    await fc.assert(
      fc.property(fc.anything(), value => {
        expect(parsePlan(missions, value).ok).toBe(false)
      }),
      propertyRuns({ test: 1_000, soak: 5_000 }),
    )
  })
})

test.each([
  ['fields', 1, 1_000],
  ['steps', PLAN_STEPS_MAX, 1],
])('reads no more of a plan with many invalid %s than of one with a single error', (_, steps, fields) => {
  const readsOf = (stepCount: number, fieldCount: number): number => {
    let reads = 0
    const params = {}
    for (let n = 0; n < fieldCount; n++)
      Object.defineProperty(params, `field${n}`, { enumerable: true, get: () => ({ result: ++reads }) })
    const wrong = Array.from({ length: stepCount }, () => ({ ...partitionStep, params }))
    expect(
      parsePlan(missions, { format: PLAN_FORMAT, title: 'Wrong', missionId: null, seed: null, steps: wrong }).ok,
    ).toBe(false)
    return reads
  }
  expect(readsOf(steps, fields)).toBeLessThanOrEqual(readsOf(1, 1))
})
