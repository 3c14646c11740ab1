import { beforeAll, describe, expect, test } from 'vitest'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Json, MissionTypes } from '#shared/sim/model/types.ts'
import type { HistorySpec } from '#shared/sim/model/workload.ts'
import type { Operation } from '#shared/consistency/history.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import type { LinearizableState } from '#shared/invariants/replication/linearizable.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import { bruteLinearizable } from '../../consistency/linearizable/brute-force.ts'
import { showsAnomaly } from '../../consistency/linearizable/shows-anomaly.ts'
import { eventsOf } from '../../consistency/online/events.ts'
import { randomHistory, SMALL_SIZES } from '../../consistency/random.ts'
import { createInvariantHarness as courtOf } from '../../missions/invariant-harness.ts'
import type { InvariantHarness } from '../../missions/invariant-harness.ts'
import { createHarness, probe, withOverrides } from '../../sim/probe.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { withPlaceholderText } from '../scripted-run.ts'
import { explain } from './linearizable-witness.ts'

interface Store extends MissionTypes {
  operation: { kind: 'put'; key: string; value: number } | { kind: 'get'; key: string }
  reply: { kind: 'stored' } | { kind: 'refused' } | { kind: 'unsure' } | { kind: 'value'; value: number }
}
const spec: HistorySpec<Store> = {
  model: 'register',
  init: 0,
  call: operation => ({
    f: operation.kind === 'put' ? 'write' : 'read',
    key: operation.key,
    arg: operation.kind === 'put' ? operation.value : null,
  }),
  response: (_operation, reply) => ({
    status: reply.kind === 'refused' ? 'fail' : reply.kind === 'unsure' ? 'info' : 'ok',
    result: reply.kind === 'value' ? reply.value : undefined,
  }),
}
const invariant = linearizable(spec)
const mission = {
  ...probe,
  scoring: { ...probe.scoring, invariants: { linearizable: withPlaceholderText(invariant) } },
} as unknown as Mission

/** Returns helpers that feed requests and their outcomes to the invariant. */
function requests(harness: InvariantHarness) {
  const empty = { before: [], because: [] }
  const of = (client: number, n: number) => ({ request: `c${client}/${n}`, client, local: n, ...empty })
  const requested = (atMs: number, client: number, n: number, operation: Store['operation'], hop = 0): number =>
    harness.emit(atMs, { ...of(client, n), kind: 'requested', node: 'A', hop, operation, deadlineAtMs: atMs + 5_000 })
  const queued = (atMs: number, client: number, n: number, operation: Store['operation']): number =>
    harness.emit(atMs, {
      request: `c${client}/${n}`,
      client,
      ...empty,
      kind: 'asked',
      node: null,
      to: 'A',
      operation,
      deadlineAtMs: atMs + 5_000,
    })
  return {
    queued,
    puts: (atMs: number, client: number, n: number, value: number, hop = 0) =>
      requested(atMs, client, n, { kind: 'put', key: 'x', value }, hop),
    gets: (atMs: number, client: number, n: number, hop = 0, key = 'x') =>
      requested(atMs, client, n, { kind: 'get', key }, hop),
    replied: (atMs: number, client: number, n: number, reply: Store['reply']) =>
      harness.emit(atMs, { ...of(client, n), kind: 'replied', node: 'A', reply, tookMs: 0 }),
    expires: (atMs: number, client: number, n: number) =>
      harness.emit(atMs, { ...of(client, n), kind: 'expired', node: null }),
    unreachable: (atMs: number, client: number, n: number) =>
      harness.emit(atMs, { ...of(client, n), kind: 'unreachable', node: null, to: 'B' }),
  }
}
const linearizableHarness = (): InvariantHarness => courtOf(mission, 'linearizable', 3)
const value = (of: number): Store['reply'] => ({ kind: 'value', value: of })

describe('linearizable', () => {
  test('is violated when a read after a completed write returns the old value', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied } = requests(subject)
    const facts = [
      puts(1_000, 0, 1, 3),
      replied(2_000, 0, 1, { kind: 'stored' }),
      gets(3_000, 1, 1),
      replied(4_000, 1, 1, value(0)),
    ]
    expect(subject.verdicts).toMatchObject([{ witness: facts, atMs: 4_000 }])
    // Clients are numbered from 1, as in the descriptions of facts.
    expect(explain(subject.verdicts[0]!.values)).toMatch(/client 1 wrote .*client 2 read/)
  })

  test('holds when the read is concurrent with the write', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied } = requests(subject)
    puts(1_000, 0, 1, 3)
    gets(1_900, 1, 1)
    replied(2_000, 0, 1, { kind: 'stored' })
    replied(4_000, 1, 1, value(0))
    gets(5_000, 1, 2)
    replied(6_000, 1, 2, value(3))
    expect(subject.verdicts).toEqual([])
  })

  test('is violated by a new-old inversion during a pending write', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied } = requests(subject)
    const write = puts(1_000, 0, 1, 3)
    const newer = [gets(1_500, 1, 1), replied(2_000, 1, 1, value(3))]
    const older = [gets(2_500, 2, 1), replied(3_000, 2, 1, value(0))]
    expect(subject.verdicts.map(({ witness }) => witness)).toEqual([
      [write, ...newer, ...older].filter(fact => subject.verdicts[0]!.witness.includes(fact)),
    ])
    expect(subject.verdicts[0]?.witness).toEqual(expect.arrayContaining([...newer, ...older]))
  })

  test('allows an expired write to take effect much later, but not the old value to return', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied, expires } = requests(subject)
    puts(1_000, 0, 1, 3)
    expires(6_000, 0, 1)
    gets(60_000, 1, 1)
    replied(61_000, 1, 1, value(0))
    gets(62_000, 1, 2)
    replied(63_000, 1, 2, value(3))
    expect(subject.verdicts).toEqual([])
    gets(64_000, 1, 3)
    replied(65_000, 1, 3, value(0))
    expect(subject.verdicts).toHaveLength(1)
  })

  test('treats an uncertain reply as indeterminate, and a rejection as having no effect', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied } = requests(subject)
    puts(1_000, 0, 1, 3)
    replied(2_000, 0, 1, { kind: 'unsure' })
    puts(3_000, 0, 2, 4)
    replied(4_000, 0, 2, { kind: 'refused' })
    gets(5_000, 1, 1)
    replied(6_000, 1, 1, value(3))
    expect(subject.verdicts).toEqual([])
    gets(7_000, 1, 2)
    replied(8_000, 1, 2, value(4))
    expect(subject.verdicts).toHaveLength(1)
  })

  test('is violated when a write is rejected after its value was read', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied } = requests(subject)
    puts(1_000, 0, 1, 3)
    gets(1_200, 1, 1)
    replied(1_500, 1, 1, value(3))
    expect(subject.verdicts).toEqual([])
    replied(2_000, 0, 1, { kind: 'refused' })
    expect(subject.verdicts).toHaveLength(1)
  })

  test('treats a redirected request as one operation, indeterminate if the target is unreachable', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied, unreachable } = requests(subject)
    puts(1_000, 0, 1, 3)
    gets(1_100, 1, 1)
    puts(1_200, 0, 1, 3, 1)
    replied(1_500, 1, 1, value(3))
    unreachable(1_800, 0, 1)
    gets(2_000, 1, 2)
    replied(3_000, 1, 2, value(3))
    expect(subject.verdicts).toEqual([])
  })

  test('ignores a request that never arrived', () => {
    const subject = linearizableHarness()
    const { gets, replied, unreachable, expires } = requests(subject)
    unreachable(1_000, 0, 1)
    expires(1_500, 0, 2)
    gets(2_000, 1, 1)
    replied(3_000, 1, 1, value(0))
    expect(subject.verdicts).toEqual([])
  })

  test('dates a request to a paused node from its arrival', () => {
    const subject = linearizableHarness()
    const { queued, puts, gets, replied } = requests(subject)
    queued(1_000, 0, 1, { kind: 'get', key: 'x' })
    puts(2_000, 1, 1, 3)
    replied(3_000, 1, 1, { kind: 'stored' })
    gets(4_000, 0, 1)
    replied(5_000, 0, 1, value(0))
    expect(subject.verdicts).toEqual([])
    const late = queued(6_000, 0, 2, { kind: 'get', key: 'x' })
    gets(7_000, 0, 2)
    const answer = replied(8_000, 0, 2, value(0))
    expect(subject.verdicts[0]?.witness).toEqual(expect.arrayContaining([late, answer]))
  })

  test.each(['expires', 'unreachable'] as const)('a request that no node accepted has no effect: %s', end => {
    const subject = linearizableHarness()
    const { queued, gets, replied, [end]: ends } = requests(subject)
    queued(1_000, 0, 1, { kind: 'put', key: 'x', value: 3 })
    ends(2_000, 0, 1)
    gets(3_000, 1, 1)
    replied(4_000, 1, 1, value(3))
    expect(subject.verdicts).toHaveLength(1)
  })

  test('reports the effects of one fault once, and checks each object separately', () => {
    const subject = linearizableHarness()
    const { puts, gets, replied } = requests(subject)
    puts(1_000, 0, 1, 3)
    replied(2_000, 0, 1, { kind: 'stored' })
    for (const [n, atMs] of [3_000, 5_000].entries()) {
      gets(atMs, 1, 2 * n + 1)
      replied(atMs + 500, 1, 2 * n + 1, value(0))
      gets(atMs + 1_000, 1, 2 * n + 2, 0, 'y')
      replied(atMs + 1_500, 1, 2 * n + 2, value(0))
    }
    expect(subject.verdicts.map(({ atMs }) => atMs)).toEqual([3_500])
  })

  test('reports nothing for an object that exceeded a limit', () => {
    const small = {
      ...probe,
      scoring: {
        ...probe.scoring,
        invariants: {
          linearizable: linearizable(spec, { waiting: 2, configurations: 9, indeterminate: 9, steps: 99, retained: 9 }),
        },
      },
    } as unknown as Mission
    const subject = courtOf(small, 'linearizable', 3)
    const { puts, gets, replied } = requests(subject)
    for (let client = 0; client < 3; client++) puts(1_000, client, 1, client + 1)
    gets(2_000, 3, 1)
    replied(3_000, 3, 1, value(99))
    expect(subject.verdicts).toEqual([])
  })

  test('throws for a model that is not in the registry', () =>
    expect(() => linearizable({ ...spec, model: 'stack' })).toThrow('there is no model stack'))
})

describe('random client histories with minimal retention', { tags: 'slow' }, () => {
  interface GenericShape extends MissionTypes {
    operation: { kind: 'any'; request: Pick<Operation, 'f' | 'key' | 'arg'> }
    reply: { kind: 'any'; replied: Pick<Operation, 'status' | 'result'> }
  }

  test.each(Object.keys(models))('every violation is real, and has a witness or is marked too-far: %s', type => {
    let explained = 0
    let tooFar = 0
    const COUNT = sampleSize({ test: 250, soak: 1_000 })
    const wrong: string[] = []
    for (let seed = 1; seed <= COUNT; seed++) {
      const {
        model: { init },
        operations,
      } = randomHistory(type, seed, { ...SMALL_SIZES, operationsMin: 6, operationsMax: 9 })
      const model = createModel(type, init)
      const history: HistorySpec<GenericShape> = {
        model: type,
        init,
        call: ({ request }) => request,
        response: (_operation, { replied }) => replied,
      }
      const subject = linearizable(history, { ...ONLINE_LIMITS, retained: 2 })
      const replied: { key: string; values: { readonly [name: string]: Json } }[] = []
      const checker = {
        nowMs: 0,
        reportViolation: (key: string, _witness: readonly number[], values: { readonly [name: string]: Json }) => {
          replied.push({ key, values })
        },
        checkAt: () => undefined,
      }
      const state = subject.init({ nodes: ['A'], timings: {}, majority: 1 }, checker)
      for (const [n, event] of eventsOf(operations, seed).entries()) {
        const { id, client, f, key, arg } = event.operation
        const head = {
          n,
          atMs: 1_000 * n,
          node: 'A',
          request: `c${client}/${id}`,
          client,
          local: id,
          before: [],
          because: [],
        }
        const fact =
          event.kind === 'call'
            ? {
                ...head,
                kind: 'requested',
                hop: 0,
                deadlineAtMs: 0,
                operation: { kind: 'any', request: { f, key, arg } },
              }
            : event.status === 'info'
              ? { ...head, kind: 'expired' }
              : {
                  ...head,
                  kind: 'replied',
                  tookMs: 0,
                  reply: { kind: 'any', replied: { status: event.status, result: event.result } },
                }
        foldInto(subject, state, fact as unknown as Fact, checker)
      }
      if (replied.length > 0 && bruteLinearizable(model, operations)) wrong.push(`seed ${seed}: nothing is broken`)
      for (const { values } of replied) {
        const {
          operations: witness,
          from,
          shape,
        } = values as unknown as { operations: Operation[]; from: Json[]; shape: string }
        if (!/client [1-9]/i.test(explain(values))) wrong.push(`seed ${seed}: nobody is named`)
        if (shape === 'too-far') tooFar++
        else explained++
        if (
          shape !== 'too-far' &&
          (bruteLinearizable(model, witness, from) || !showsAnomaly(shape, type, { operations: witness, from }))
        )
          wrong.push(`seed ${seed}: the witness is not one`)
      }
    }
    expect(wrong).toEqual([])
    expect(explained).toBeGreaterThan(COUNT / 10)
    expect(tooFar).toBeLessThanOrEqual(explained / 20)
  })
})

/**
 * Returns a mission with three replicas. A put is stored where it arrives and sent to the others, and a get is served
 * locally. With `primary`, every request is redirected to A.
 */
function replicatedRegister(primary: boolean): Mission {
  const history: HistorySpec<MissionTypes> = {
    model: 'register',
    init: 0,
    call: operation => ({
      f: (operation as unknown as { put: number }).put > 0 ? 'write' : 'read',
      key: 'x',
      arg: (operation as unknown as { put: number }).put || null,
    }),
    response: (operation, reply) => ({
      status: 'ok',
      result:
        (operation as unknown as { put: number }).put > 0 ? undefined : (reply as unknown as { value: number }).value,
    }),
  }
  const base = probe as unknown as Mission
  return withOverrides(base, {
    workload: {
      clientCount: () => 4,
      thinkTimeMs: () => [500, 2_000],
      operation: (client, n, rng) =>
        ({ kind: 'ask', put: rng.between('put', String(n), 0, 1) * (100 * n + client) }) as unknown as {
          kind: string
        },
    },
    scoring: {
      invariants: { linearizable: withPlaceholderText(linearizable(history)) },
    },
    protocol: {
      onDelivery(self, _from, message) {
        ;(self.disk as { value: number }).value = Number((message as unknown as { text: string }).text)
      },
      actions: {
        ...base.protocol.actions,
        serve: {
          ...base.protocol.actions['serve']!,
          perform(self, action, out) {
            const on = self.requests.find(subject => subject.n === action.request)
            if (on === undefined) return
            if (primary && self.id !== 'A') return out.redirect(on, 'A')
            const disk = self.disk as { value: number }
            const { put } = on.operation as unknown as { put: number }
            if (put > 0) {
              disk.value = put
              for (const peer of self.peers) out.send(peer, { kind: 'note', text: String(put) } as { kind: string })
            }
            out.reply(on, { kind: 'told', value: disk.value } as { kind: string })
          },
        },
      },
      rules: { serve: base.protocol.rules['serve']! },
      levels: { L0: [], L1: [], L2: [], L3: ['serve'] },
    },
  })
}

describe('a round of a register with three replicas', { tags: 'slow' }, () => {
  const play = (
    primary: boolean,
  ): { facts: Fact[]; violations: FactOf<'violated'>[]; invariant: InvariantCheck<LinearizableState> } => {
    const mission = replicatedRegister(primary)
    const subject = createHarness({
      player: 'bot',
      level: 'L3',
      hasClients: true,
      mission,
      latency: { shape: 'constant', ms: 2_000 },
      durationMs: 120_000,
    })
    subject.sim.runUntil(120_000)
    return {
      facts: subject.facts,
      violations: subject.factsOfKind('violated'),
      invariant: mission.scoring.invariants['linearizable'] as unknown as InvariantCheck<LinearizableState>,
    }
  }
  let stale: ReturnType<typeof play>
  beforeAll(() => void (stale = play(false)))

  test('is not linearizable when each node serves reads locally', () => {
    const good = play(true)
    expect(stale.violations.length).toBeGreaterThan(3)
    expect(good.facts.filter(({ kind }) => kind === 'replied').length).toBeGreaterThan(50)
    expect(good.violations).toEqual([])
  })

  test('each witness reproduces its violation with the same key and anomaly', () => {
    const model = createModel('register', 0)
    for (const { because, key, values } of stale.violations) {
      const { operations, from, shape } = values as unknown as { operations: Operation[]; from: Json[]; shape: string }
      expect(bruteLinearizable(model, operations, from), `violation ${key}`).toBe(false)
      expect(showsAnomaly(shape, 'register', { operations, from }), `violation ${key}`).toBe(true)
      const keys: string[] = []
      const checker = {
        nowMs: 0,
        reportViolation: (reported: string) => {
          keys.push(reported)
        },
        checkAt: () => undefined,
      }
      const cluster = { nodes: ['A', 'B', 'C'], timings: {}, majority: 2 }
      const state = stale.invariant.init(cluster, checker)
      for (const n of because) foldInto(stale.invariant, state, stale.facts[n]!, checker)
      expect(keys).toEqual([key])
    }
  })

  test('witnesses are small', () => {
    const sizes = stale.violations.map(({ values }) => (values['operations'] as Json[]).length).sort((a, b) => a - b)
    expect(sizes[sizes.length >> 1]).toBeLessThanOrEqual(3)
  })

  test('cloning the state at every fact gives the same violations', () => {
    const reported: string[] = []
    const checker = {
      nowMs: 0,
      reportViolation: (key: string, witness: readonly number[]) => {
        if (!reported.some(subject => subject.startsWith(`${key}: `))) reported.push(`${key}: ${witness.join(' ')}`)
      },
      checkAt: () => undefined,
    }
    let state = stale.invariant.init({ nodes: ['A', 'B', 'C'], timings: {}, majority: 2 }, checker)
    for (const fact of stale.facts) {
      state = cloneJson(state)
      foldInto(stale.invariant, state, fact, checker)
    }
    expect(reported).toEqual(stale.violations.map(({ key, because }) => `${key}: ${because.join(' ')}`))
  })
})

type Checker = Parameters<InvariantCheck['init']>[1]

function foldInto(
  invariant: InvariantCheck<LinearizableState>,
  state: LinearizableState,
  fact: Fact,
  checker: Checker,
): void {
  const fold = invariant.folds[fact.kind] as
    | ((state: LinearizableState, fact: Fact, checker: Checker, cluster: unknown) => void)
    | undefined
  fold?.(state, fact, checker, {})
}
