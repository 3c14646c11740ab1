import { describe, expect, test } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import { historyOf } from '#shared/export/history.ts'
import { exportFormats } from '#shared/export/index.ts'
import type { RoundToExport } from '#shared/export/format.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import type { ClusterInfo, InvariantReporter } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Rule, Mission } from '#shared/sim/model/mission.ts'
import type { Json, MissionTypes } from '#shared/sim/model/types.ts'
import type { HistorySpec, RandomClients } from '#shared/sim/model/workload.ts'
import { roundOf, shop, exportText } from './shop.ts'
import type { Shop, ShopOperation } from './shop.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { randomWorkloadOf } from '../sim/probe.ts'
import { loadHistory } from '../consistency/load.ts'
import { verdictOf } from '../consistency/verdict-of.ts'
import { readEdn } from './edn-reader.ts'
import type { Edn, Keyword } from './edn-reader.ts'
import { withPlaceholderText } from '../invariants/scripted-run.ts'

/**
 * A round must get the same verdict from the online invariant, from the checker of its whole history, and from
 * that checker on the exported history.
 */

const spec = shop.workload.history as HistorySpec<MissionTypes>
/**
 * How nodes serve requests. `careful`: only the first node holds the registers, and it replies after an fsync.
 * `careless`: it sometimes acknowledges a write without performing it. `alone`: every node serves from its own
 * registers.
 */
type ServingMode = 'careful' | 'careless' | 'alone'
/** The effects that the actions in this test use. */
interface TestEffects {
  sync(): void
  reply(request: unknown, reply: unknown): void
}
type Perform = (self: { requests: readonly { n: number }[] }, action: { request: number }, out: TestEffects) => void

/**
 * Returns the shop mission with a linearizability invariant, and with pauses, slow nodes and crashes. `values` is the
 * number of distinct values, or null if each write has its own.
 */
function checkedShop(mode: ServingMode, values: number | null): Mission {
  const rules: { [id: string]: Rule<Shop> } = {
    serve: {
      on: ['request'],
      category: 'decision',
      sentence: '',
      when: self => self.requests.length > 0,
      act: (self, _event, rng) =>
        self.requests.map(({ n }) => {
          const first = [self.id, ...self.peers].toSorted()[0] as string
          if (mode !== 'alone' && self.id !== first) return { kind: 'pass', request: n, to: first }
          const draw = rng.between('how', String(n), 1, 40)
          return {
            kind: draw === 1 ? 'close' : draw === 2 ? 'mumble' : draw === 3 && mode === 'careless' ? 'skip' : 'serve',
            request: n,
          } as Shop['action']
        }),
    },
  }
  const { serve, ...actions } = shop.protocol.actions as unknown as { [kind: string]: { perform: Perform } }
  const careful: Perform = (self, action, out) => {
    const replies: [unknown, unknown][] = []
    serve?.perform(self, action, { ...out, reply: (pending, reply) => replies.push([pending, reply]) })
    // Persist before replying.
    out.sync()
    for (const [pending, reply] of replies) out.reply(pending, reply)
  }
  const skip: Perform = (self, action, out) => {
    const pending = self.requests.find(({ n }) => n === action.request) as unknown as
      | { operation: ShopOperation }
      | undefined
    if (pending !== undefined)
      out.reply(
        pending,
        pending.operation.kind === 'look'
          ? { kind: 'closed' }
          : pending.operation.kind === 'put'
            ? { kind: 'done' }
            : { kind: 'swapped', done: false },
      )
  }
  const reduce = (value: number): number => (values === null ? value : value % values)
  const operation: RandomClients<MissionTypes>['operation'] = (client, n, rng) => {
    const original = randomWorkloadOf(shop).operation(client, n, rng, null, {}, {}, rng) as unknown as ShopOperation
    const reduced: ShopOperation =
      original.kind === 'put'
        ? { ...original, value: reduce(original.value) }
        : original.kind === 'swap'
          ? { ...original, from: reduce(original.from), to: reduce(original.to) }
          : original
    return reduced as unknown as MissionTypes['operation']
  }
  return {
    ...shop,
    workload: { ...randomWorkloadOf(shop), clientCount: () => 3, operation },
    protocol: {
      ...shop.protocol,
      rules: rules as never,
      actions: { ...actions, serve: { ...serve, perform: careful }, skip: { ...serve, perform: skip } } as never,
    },
    scoring: { ...shop.scoring, invariants: { linearizable: withPlaceholderText(linearizable(spec)) } },
    faults: {
      ...shop.faults,
      randomLimits: {
        pause: { durationMs: [500, 6_000] },
        'slow-node': { durationMs: [2_000, 10_000], params: { workMs: [100, 1_500] } },
        crash: { durationMs: [500, 5_000] },
      },
    },
  }
}

interface TestRun {
  name: string
  round: RoundToExport
  violatedOnline: boolean
  facts: readonly Fact[]
}
const playRun = (mode: ServingMode, values: number | null, seed: number): TestRun => {
  const mission = checkedShop(mode, values)
  const facts: Fact[] = []
  const { settings } = playHeadlessRound(
    mission,
    { seed, nodes: 3, durationMs: 60_000, rules: 'good', chaos: 'random', level: 'L3' },
    fact => facts.push(fact),
  )
  return {
    name: `${mode}-${values ?? 'own'}-${seed}`,
    round: roundOf(mission, seed, settings, facts),
    facts,
    violatedOnline: facts.some(({ kind }) => kind === 'violated'),
  }
}
const rounds = (['careful', 'careless', 'alone'] as const).flatMap(mode =>
  [null, 3].flatMap(values =>
    Array.from({ length: mode === 'alone' ? 2 : sampleSize({ test: 3, soak: 6 }) }, (_, index) =>
      playRun(mode, values, index + 1),
    ),
  ),
)

/** Drops what Jepsen's format cannot express: a compare-and-set that did not match carries no information. */
const asJepsenSeesIt = (history: History): History => ({
  ...history,
  operations: history.operations.map(operation =>
    operation.f === 'cas' && operation.result === false
      ? { ...operation, status: 'fail', result: undefined }
      : operation,
  ),
})

/** Converts a value of the export, in which the only keyword is `:null`. */
const toJson = (value: Edn | undefined): Json =>
  Array.isArray(value) ? value.map(toJson) : typeof value === 'number' || typeof value === 'string' ? value : null

/** Exports a round for Jepsen, and returns the verdict on that text as a history of compare-and-set registers. */
function jepsenVerdict(round: RoundToExport, selectedKey: string | null): string {
  const lines = exportText(exportFormats.jepsen.write(round, { key: selectedKey }))
    .trimEnd()
    .split('\n')
  const operations: Operation[] = []
  for (const [position, line] of lines.entries()) {
    const entry = readEdn(line) as Map<string, Edn>
    const client = entry.get(':process')
    if (typeof client !== 'number') continue
    const type = (entry.get(':type') as Keyword).name
    const f = (entry.get(':f') as Keyword).name
    const json = toJson(entry.get(':value'))
    const [key, value] = selectedKey === null ? (json as [string, Json]) : [selectedKey, json]
    if (type === 'invoke')
      operations.push({
        id: position,
        client,
        f,
        key,
        arg: value,
        status: 'info',
        call: position,
        ret: null,
        result: undefined,
      })
    else if (type !== 'info') {
      const result = f === 'read' ? value : f === 'cas' ? true : undefined
      Object.assign(
        operations.findLast(operation => operation.client === client)!,
        { status: type, ret: position, result },
      )
    }
  }
  return verdictOf({ model: { type: 'cas-register', init: null }, operations })
}

const withRunNames = (verdicts: readonly string[]): string[] =>
  verdicts.map((verdict, index) => `${rounds[index]?.name}: ${verdict}`)

describe('verdicts on a round agree', () => {
  test('the sample has violating and correct rounds, and requests to paused nodes', () => {
    const violating = rounds.filter(({ violatedOnline }) => violatedOnline)
    expect(violating.length).toBeGreaterThan(rounds.length / 4)
    expect(rounds.length - violating.length).toBeGreaterThan(rounds.length / 4)
    expect(rounds.filter(({ name, violatedOnline }) => name.startsWith('careful') && violatedOnline)).toEqual([])
    expect(rounds.filter(({ facts }) => facts.some(({ kind }) => kind === 'asked')).length).toBeGreaterThan(
      rounds.length / 2,
    )
  })

  test('between the online invariant and the whole-history checker', () => {
    expect(withRunNames(rounds.map(({ facts }) => verdictOf(historyOf(facts, spec))))).toEqual(
      withRunNames(rounds.map(({ violatedOnline }) => (violatedOnline ? 'violated' : 'fine'))),
    )
  })

  test('that a queued write that no node processed cannot explain a later read', () => {
    const round = rounds[0] as TestRun
    const facts: Fact[] = []
    const add = (kind: string, request: string, more: object): void => {
      facts.push({
        n: facts.length,
        atMs: 100 * facts.length,
        kind,
        node: kind === 'asked' ? null : 'A',
        before: [],
        because: [],
        request,
        client: Number(request[1]),
        ...more,
      } as unknown as Fact)
    }
    const addOperation = (request: string, operation: ShopOperation, reply: object): void => {
      add('requested', request, { operation, hop: 0 })
      add('replied', request, { reply })
    }
    add('asked', 'c0/1', { to: 'A', operation: { kind: 'put', key: 'x', value: 5 } })
    addOperation('c1/1', { kind: 'put', key: 'x', value: 5 }, { kind: 'done' })
    add('expired', 'c0/1', {})
    addOperation('c1/2', { kind: 'put', key: 'x', value: 6 }, { kind: 'done' })
    addOperation('c2/1', { kind: 'look', key: 'x' }, { kind: 'seen', value: 5 })
    expect(verdictOf(historyOf(facts, spec))).toBe('violated')
    expect(jepsenVerdict({ ...round.round, facts }, 'x')).toBe('violated')
    const reduced: string[] = []
    const invariant = linearizable(spec)
    const checker: InvariantReporter = {
      nowMs: 0,
      reportViolation: key => {
        reduced.push(key)
      },
      checkAt: () => {},
    }
    const cluster: ClusterInfo = { nodes: ['A'], timings: {}, majority: 1 }
    const state = invariant.init(cluster, checker)
    for (const fact of facts)
      (
        invariant.folds[fact.kind] as
          | ((state: unknown, fact: Fact, checker: InvariantReporter, cluster: ClusterInfo) => void)
          | undefined
      )?.(state, fact, checker, cluster)
    expect(reduced).toEqual(['x 6'])
  })

  test('after an export as JSON', () => {
    expect(
      withRunNames(
        rounds.map(({ round }) => verdictOf(loadHistory(exportText(exportFormats.json.write(round, { key: null }))))),
      ),
    ).toEqual(withRunNames(rounds.map(({ violatedOnline }) => (violatedOnline ? 'violated' : 'fine'))))
  })

  test('after an export for Jepsen, with all keys or key by key', () => {
    const expected = withRunNames(rounds.map(({ facts }) => verdictOf(asJepsenSeesIt(historyOf(facts, spec)))))
    expect(withRunNames(rounds.map(({ round }) => jepsenVerdict(round, null)))).toEqual(expected)
    const x = rounds.map(({ round }) => jepsenVerdict(round, 'x'))
    const y = rounds.map(({ round }) => jepsenVerdict(round, 'y'))
    expect(withRunNames(x.map((verdict, index) => (y[index] === 'violated' ? 'violated' : verdict)))).toEqual(expected)
  })
})
