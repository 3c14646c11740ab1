import { describe, expect, test } from 'vitest'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import type { Model } from '#shared/consistency/model.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import { recordCall, createOnlineChecker } from '#shared/consistency/online/index.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import type { OnlineLimits } from '#shared/consistency/online/state.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Json } from '#shared/util/json.ts'
import { bruteLinearizable } from '../linearizable/brute-force.ts'
import { eventsOf, operationsOf, feedEvent, feedEvents, generateTraffic, onlineVerdict } from './events.ts'
import type { HistoryEvent, TrafficSpec } from './events.ts'
import { classRound, generateRound } from './rounds.ts'
import type { RoundSpec } from './rounds.ts'
import { randomHistory, createRandom, defaultInit, SMALL_SIZES } from '../random.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'

const types = Object.keys(models)
const register = createModel('register', null)
const ROUNDS = sampleSize({ test: 3, soak: 10 })
const HISTORIES = sampleSize({ test: 500, soak: 2_000 })

describe('long histories', { tags: 'slow' }, () => {
  const baseline: TrafficSpec = {
    clients: 30,
    keys: 10,
    operations: 600,
    values: null,
    lostPerMille: 0,
    wrongPerMille: 0,
  }
  test.each<[string, TrafficSpec]>([
    ['all values different', baseline],
    ['few values', { ...baseline, values: 4 }],
    ['some answers lost', { ...baseline, lostPerMille: 10 }],
    ['some answers lost, few values', { ...baseline, values: 4, lostPerMille: 10 }],
    ['some answers wrong', { ...baseline, wrongPerMille: 2 }],
    ['few values, some answers wrong', { ...baseline, values: 4, lostPerMille: 10, wrongPerMille: 5 }],
    ['three clients on one key', { ...baseline, clients: 3, keys: 1, values: 4, lostPerMille: 10, wrongPerMille: 5 }],
  ])('%s: the online verdict matches the offline one', (_what, sizes) => {
    for (let seed = 1; seed <= ROUNDS; seed++) {
      const events = generateTraffic(seed, sizes)
      const all = operationsOf(events)
      const keys = new Set(all.map(({ key }) => key))
      const outcomes = new Set(
        [...keys].map(key =>
          checkLinearizability(
            register,
            all.filter(item => item.key === key),
            new StepMeter(1_000_000),
          ),
        ),
      )
      const expected = outcomes.has('violated') ? 'violated' : outcomes.has('unknown') ? 'unknown' : 'fine'
      expect(onlineVerdict(feedEvents(register, events)), `seed ${seed}`).toBe(expected)
    }
  })
})

describe('rounds of a class in which a third of the requests expire', () => {
  test.each(types)('are accepted even if operations take effect minutes later: %s', { tags: 'slow' }, type => {
    const model = createModel(type, defaultInit(type))
    const verdicts = Array.from({ length: ROUNDS }, (_, seed) =>
      onlineVerdict(feedEvents(model, generateRound(type, seed + 1, classRound))),
    )
    expect(verdicts.filter(item => item !== 'fine')).toEqual([])
  })

  test.each(['register', 'cas-register'])(
    'are accepted with 60 percent lost, and with a single key: %s',
    { tags: 'slow' },
    type => {
      const model = createModel(type, defaultInit(type))
      const lost = { ...classRound, lostPercent: 60 }
      const hot: RoundSpec = { ...classRound, keys: 1, responseMs: [2_000, 12_000], deadlineMs: 20_000 }
      const verdicts = [lost, hot].flatMap(round =>
        Array.from({ length: sampleSize({ test: 1, soak: 4 }) }, (_, seed) =>
          onlineVerdict(feedEvents(model, generateRound(type, seed + 1, round))),
        ),
      )
      expect(verdicts.filter(item => item !== 'fine')).toEqual([])
    },
  )
})

describe('checker state', () => {
  test.each(types)('can be cloned at any point without changing the outcomes: %s', { tags: 'slow' }, type => {
    for (let seed = 1; seed <= HISTORIES / 8; seed++) {
      const {
        model: { init },
        operations,
      } = randomHistory(type, seed)
      const model = createModel(type, init)
      const events = eventsOf(operations, seed)
      const random = createRandom(seed)
      const original = createOnlineChecker()
      const outcomes: unknown[] = []
      feedEvents(model, events, original, outcome => outcomes.push(outcome))
      let cloned = createOnlineChecker()
      const others = events.map(event => {
        if (random(2) === 0) cloned = cloneJson(cloned)
        return feedEvent(cloned, model, event)
      })
      expect(cloneJson(others), `seed ${seed}`).toEqual(cloneJson(outcomes))
      expect(cloneJson(cloned), `seed ${seed}`).toEqual(cloneJson(original))
    }
  })

  test('does not grow with the length of a history', { tags: 'slow' }, () => {
    const sizes: TrafficSpec = {
      clients: 12,
      keys: 3,
      operations: 6_000,
      values: null,
      lostPerMille: 0,
      wrongPerMille: 0,
    }
    const state = createOnlineChecker()
    const sizeMax = [0, 0]
    generateTraffic(1, sizes).forEach((event, n, { length }) => {
      feedEvent(state, register, event)
      if (n % 50 === 0)
        sizeMax[n < length / 4 ? 0 : 1] = Math.max(sizeMax[n < length / 4 ? 0 : 1]!, JSON.stringify(state).length)
    })
    expect(sizeMax[1]).toBeLessThan(1.3 * sizeMax[0]!)
  })
})

describe('evidence', { tags: 'slow' }, () => {
  test.each(types)('is almost always a violation on its own, even with minimal retention: %s', type => {
    let violations = 0
    let moved = 0
    let inconclusive = 0
    for (let seed = 1; seed <= HISTORIES; seed++) {
      const {
        model: { init },
        operations,
      } = randomHistory(type, seed, { ...SMALL_SIZES, operationsMin: 6, operationsMax: 9 })
      const model = createModel(type, init)
      feedEvents(model, eventsOf(operations, seed), createOnlineChecker({ ...ONLINE_LIMITS, retained: 2 }), outcome => {
        if (outcome.verdict !== 'violated') return
        const { evidence } = outcome
        violations++
        if (!model.equal(evidence.from[0]!, init)) moved++
        if (bruteLinearizable(model, evidence.operations, evidence.from)) inconclusive++
      })
    }
    expect(violations).toBeGreaterThan(HISTORIES / 8)
    expect(moved, 'the beginning never moved').toBeGreaterThan(HISTORIES / 200)
    expect(inconclusive).toBeLessThanOrEqual(violations / 20)
  })

  test.each(types)('is linearizable without the offending response, even with minimal retention: %s', type => {
    const wrong: number[] = []
    for (let seed = 1; seed <= HISTORIES; seed++) {
      const {
        model: { init },
        operations,
      } = randomHistory(type, seed, { ...SMALL_SIZES, operationsMin: 6, operationsMax: 9 })
      const model = createModel(type, init)
      const violatedPartitions = new Set<string>()
      feedEvents(model, eventsOf(operations, seed), createOnlineChecker({ ...ONLINE_LIMITS, retained: 2 }), outcome => {
        if (outcome.verdict !== 'violated') return
        const {
          evidence: { partition, operations: all, from, response },
        } = outcome
        // Later violations may depend on responses that only a synthetic operation explains.
        if (violatedPartitions.has(partition)) return
        violatedPartitions.add(partition)
        const before = [
          ...all.filter(item => item.id !== response.id),
          ...(model.isReadOnly(response)
            ? []
            : [{ ...response, status: 'info' as const, ret: null, result: undefined }]),
        ]
        if (!bruteLinearizable(model, before, from)) wrong.push(seed)
      })
    }
    expect(wrong).toEqual([])
  })
})

describe('accepts a response that is correct only if an earlier write was hidden', () => {
  const cas = createModel('cas-register', null)
  const of = (id: number, f: string, arg: Json, call: number): HistoryEvent => ({
    kind: 'call',
    operation: { id, client: id, f, key: null, arg, status: 'info', call, ret: null, result: undefined },
  })
  const end = (of: HistoryEvent, status: 'ok' | 'info', ret: number, result?: Json): HistoryEvent => ({
    kind: 'end',
    operation: of.operation,
    status,
    result,
    ret,
  })

  test.each<[string, Json, Json, Json]>([
    ['by one that changes nothing there', 1, 1, [1, 5]],
    ['by one that makes no difference to the next', 3, 5, [3, 5]],
  ])('%s', (_what, first, lost, pair) => {
    const before = of(0, 'write', first, 0)
    const never = of(1, 'write', lost, 2)
    const hidden = of(2, 'write', 2, 4)
    const target = of(3, 'cas', pair, 5)
    const read = of(4, 'read', null, 8)
    const events = [
      before,
      end(before, 'ok', 1),
      never,
      end(never, 'info', 3),
      hidden,
      target,
      end(target, 'ok', 6),
      end(hidden, 'ok', 7),
      read,
      end(read, 'ok', 9, 5),
    ]
    expect(bruteLinearizable(cas, operationsOf(events))).toBe(true)
    expect(onlineVerdict(feedEvents(cas, events))).toBe('fine')
  })
})

test.each(types)('an unconditional setter succeeds in every state and sets the declared state: %s', type => {
  const wrong: string[] = []
  for (let seed = 1; seed <= 300; seed++) {
    const {
      model: { init },
      operations,
    } = randomHistory(type, seed)
    const model = createModel(type, init)
    const states = operations.reduce<Json[]>(
      (all, item) => [
        ...all,
        ...all.slice(-4).flatMap(state => {
          const after = model.step(state, { ...item, status: 'info', result: undefined })
          return after === undefined ? [] : [after]
        }),
      ],
      [model.init],
    )
    for (const item of operations) {
      const set = model.sets?.({ ...item, status: 'info', ret: null, result: undefined })
      if (
        set?.always === true &&
        !states.every(state => {
          const after = model.step(state, item)
          return after !== undefined && model.equal(after, set.state)
        })
      )
        wrong.push(`seed ${seed}: ${JSON.stringify(item)}`)
    }
  }
  expect(wrong).toEqual([])
})

describe('limits', () => {
  const write = (id: number, call: number, model: Model, state = createOnlineChecker()) =>
    recordCall(state, model, {
      id,
      client: id,
      f: 'write',
      key: null,
      arg: id,
      status: 'info',
      call,
      ret: null,
      result: undefined,
    })

  test('the verdict becomes permanently unknown if too many operations wait', () => {
    const state = createOnlineChecker({ ...ONLINE_LIMITS, waiting: 3 })
    expect([0, 1, 2, 3, 4].map(id => write(id, id, register, state).verdict)).toEqual([
      'fine',
      'fine',
      'fine',
      'unknown',
      'unknown',
    ])
    expect(onlineVerdict(state)).toBe('unknown')
  })

  test.each<[string, Partial<OnlineLimits>]>([
    ['waiting', { waiting: 4 }],
    ['configurations', { configurations: 1, waiting: 4 }],
    ['indeterminate', { indeterminate: 1 }],
    ['steps', { steps: 3 }],
  ])('%s: exceeding the limit gives unknown, never a wrong verdict', { tags: 'slow' }, (_what, limit) => {
    const count = { fine: 0, violated: 0, unknown: 0 }
    for (const type of types) {
      for (let seed = 1; seed <= HISTORIES / 4; seed++) {
        const {
          model: { init },
          operations,
        } = randomHistory(type, seed, { ...SMALL_SIZES, operationsMin: 6, operationsMax: 9 })
        const model = createModel(type, init)
        const verdict = onlineVerdict(
          feedEvents(model, eventsOf(operations, seed), createOnlineChecker({ ...ONLINE_LIMITS, ...limit })),
        )
        count[verdict]++
        expect(['unknown', bruteLinearizable(model, operations) ? 'fine' : 'violated'], `${type} ${seed}`).toContain(
          verdict,
        )
      }
    }
    expect(Math.min(count.fine, count.violated, count.unknown)).toBeGreaterThan(HISTORIES / 80)
  })

  test('accepts partition names such as __proto__ and constructor', () => {
    const state = createOnlineChecker()
    for (const [id, key] of ['__proto__', 'constructor', ''].entries()) {
      recordCall(state, register, {
        id,
        client: id,
        f: 'write',
        key,
        arg: 1,
        status: 'info',
        call: id,
        ret: null,
        result: undefined,
      })
    }
    expect(Object.values(cloneJson(state).objects).map(({ partition }) => partition)).toEqual([
      '__proto__',
      'constructor',
      '',
    ])
  })
})
