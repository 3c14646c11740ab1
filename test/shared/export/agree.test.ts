import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { checkHistory } from '#shared/consistency/index.ts'
import type { History } from '#shared/consistency/history.ts'
import { readHistory } from '#shared/consistency/read/index.ts'
import { historyOf } from '#shared/export/history.ts'
import { formats } from '#shared/export/index.ts'
import type { ExportRound } from '#shared/export/format.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import type { ClusterInfo, Checker } from '#shared/sim/model/claim.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { HistorySpec, Rule, Mission } from '#shared/sim/model/scenario.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { CheckReport } from '#server/cli/commands/check.ts'
import { netsplit } from '../../server/cli/run.ts'
import { roundOf, shop, textOf } from './shop.ts'
import type { Shop, Wish } from './shop.ts'
import { draws } from '../../draws.ts'

/**
 * A round must get the same verdict from the online invariant, from the checker of its whole history, and from
 * `netsplit check` on every export format.
 */

const spec = shop.history as HistorySpec<MissionTypes>
/**
 * How nodes serve requests. `careful`: only the first node holds the registers, and it replies after an fsync.
 * `careless`: it sometimes acknowledges a write without performing it. `alone`: every node serves from its own
 * registers.
 */
type ServingMode = 'careful' | 'careless' | 'alone'
/** The effects that the actions in this test use. */
interface Hands {
  sync(): void
  reply(request: unknown, reply: unknown): void
}
type Perform = (self: { requests: readonly { n: number }[] }, action: { request: number }, out: Hands) => void

/**
 * Returns the shop mission with a linearizability invariant, and with pauses, slow nodes and crashes. `values` is the
 * number of distinct values, or null if each write has its own.
 */
function checkedShop(mode: ServingMode, values: number | null): Mission {
  const rules: { [id: string]: Rule<Shop> } = {
    serve: {
      on: ['request'],
      sort: 'judgement',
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
  const { serve, ...actions } = shop.actions as unknown as { [kind: string]: { perform: Perform } }
  const careful: Perform = (self, action, out) => {
    const replies: [unknown, unknown][] = []
    serve?.perform(self, action, { ...out, reply: (on, reply) => replies.push([on, reply]) })
    // Persist before replying.
    out.sync()
    for (const [on, reply] of replies) out.reply(on, reply)
  }
  const skip: Perform = (self, action, out) => {
    const on = self.requests.find(({ n }) => n === action.request) as unknown as { operation: Wish } | undefined
    if (on !== undefined)
      out.reply(
        on,
        on.operation.kind === 'look'
          ? { kind: 'closed' }
          : on.operation.kind === 'put'
            ? { kind: 'done' }
            : { kind: 'swapped', done: false },
      )
  }
  const low = (value: number): number => (values === null ? value : value % values)
  const operation: Mission['workload']['operation'] = (client, n, rng) => {
    const wish = shop.workload.operation(client, n, rng, null, {}, {}, rng) as unknown as Wish
    const reduced: Wish =
      wish.kind === 'put'
        ? { ...wish, value: low(wish.value) }
        : wish.kind === 'swap'
          ? { ...wish, from: low(wish.from), to: low(wish.to) }
          : wish
    return reduced as unknown as MissionTypes['operation']
  }
  return {
    ...shop,
    rules: rules as never,
    invariants: { linearizable: linearizable(spec) as never },
    actions: { ...actions, serve: { ...serve, perform: careful }, skip: { ...serve, perform: skip } } as never,
    workload: { ...shop.workload, clientCount: () => 3, operation },
    chaosLimits: {
      pause: { durationMs: [500, 6_000] },
      'slow-node': { durationMs: [2_000, 10_000], params: { workMs: [100, 1_500] } },
      crash: { durationMs: [500, 5_000] },
    },
  }
}

interface Played {
  name: string
  round: ExportRound
  online: boolean
  facts: readonly Fact[]
}
const played = (mode: ServingMode, values: number | null, seed: number): Played => {
  const mission = checkedShop(mode, values)
  const facts: Fact[] = []
  const { settings } = playRound(
    mission,
    { seed, nodes: 3, durationMs: 60_000, rules: 'good', chaos: 'monkey', level: 'L3' },
    fact => facts.push(fact),
  )
  return {
    name: `${mode}-${values ?? 'own'}-${seed}`,
    round: roundOf(mission, seed, settings, facts),
    facts,
    online: facts.some(({ kind }) => kind === 'breached'),
  }
}
const rounds = (['careful', 'careless', 'alone'] as const).flatMap(mode =>
  [null, 3].flatMap(values =>
    Array.from({ length: mode === 'alone' ? 2 : draws({ test: 3, soak: 6 }) }, (_, at) => played(mode, values, at + 1)),
  ),
)

const whole = (history: History): string => checkHistory(history, 'linearizable', { steps: 2_000_000 }).verdict
/** Drops what Jepsen's format cannot express: a compare-and-set that did not match carries no information. */
const inJepsen = (history: History): History => ({
  ...history,
  operations: history.operations.map(one =>
    one.f === 'cas' && one.result === false ? { ...one, status: 'fail', result: undefined } : one,
  ),
})

let folder = ''
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-agree-'))
})
afterAll(() => {
  rmSync(folder, { recursive: true, force: true })
})

/** Writes each round to a file and returns the verdicts of `netsplit check`, in order. */
async function checked(of: (round: ExportRound) => string, ending: string): Promise<string[]> {
  const files = rounds.map(({ name, round }) => {
    writeFileSync(join(folder, `${name}.${ending}`), of(round))
    return `${name}.${ending}`
  })
  const { out, err } = await netsplit(['check', '--json', ...files], folder)
  expect(err).toBe('')
  return (JSON.parse(out) as CheckReport).files.map(({ verdict }) => verdict)
}
const named = (verdicts: readonly string[]): string[] =>
  verdicts.map((verdict, at) => `${rounds[at]?.name}: ${verdict}`)

describe('verdicts on a round agree', () => {
  test('the sample has violating and correct rounds, and requests to paused nodes', () => {
    const broken = rounds.filter(({ online }) => online)
    expect(broken.length).toBeGreaterThan(rounds.length / 4)
    expect(rounds.length - broken.length).toBeGreaterThan(rounds.length / 4)
    expect(rounds.filter(({ name, online }) => name.startsWith('careful') && online)).toEqual([])
    expect(rounds.filter(({ facts }) => facts.some(({ kind }) => kind === 'asked')).length).toBeGreaterThan(
      rounds.length / 2,
    )
  })

  test('between the online invariant and the whole-history checker', () => {
    expect(named(rounds.map(({ facts }) => whole(historyOf(facts, spec))))).toEqual(
      named(rounds.map(({ online }) => (online ? 'violated' : 'fine'))),
    )
  })

  test('that a queued write that no node processed cannot explain a later read', () => {
    const round = rounds[0] as Played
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
        customer: Number(request[1]),
        ...more,
      } as unknown as Fact)
    }
    const does = (request: string, operation: Wish, reply: object): void => {
      add('requested', request, { operation, hop: 0 })
      add('replied', request, { reply })
    }
    add('asked', 'c0/1', { to: 'A', operation: { kind: 'put', key: 'x', value: 5 } })
    does('c1/1', { kind: 'put', key: 'x', value: 5 }, { kind: 'done' })
    add('expired', 'c0/1', {})
    does('c1/2', { kind: 'put', key: 'x', value: 6 }, { kind: 'done' })
    does('c2/1', { kind: 'look', key: 'x' }, { kind: 'seen', value: 5 })
    expect(whole(historyOf(facts, spec))).toBe('violated')
    const read = readHistory(textOf(formats.jepsen.write({ ...round.round, facts }, { key: 'x' })), {
      model: null,
      init: undefined,
      keyed: false,
      nil: 'unknown',
    })
    expect(read.ok && whole(read.history)).toBe('violated')
    const reduced: string[] = []
    const invariant = linearizable(spec)
    const judge: Checker = {
      nowMs: 0,
      reportViolation: key => {
        reduced.push(key)
      },
      checkAt: () => {},
    }
    const cluster: ClusterInfo = { nodes: ['A'], timings: {}, majority: 1 }
    const state = invariant.init(cluster, judge)
    for (const fact of facts)
      (
        invariant.folds[fact.kind] as
          | ((state: unknown, fact: Fact, judge: Checker, cluster: ClusterInfo) => void)
          | undefined
      )?.(state, fact, judge, cluster)
    expect(reduced).toEqual(['x 6'])
  })

  test('after an export as JSON', async () => {
    expect(named(await checked(round => textOf(formats.json.write(round, { key: null })), 'json'))).toEqual(
      named(rounds.map(({ online }) => (online ? 'violated' : 'fine'))),
    )
  })

  test('after an export for Jepsen, with all keys or key by key', async () => {
    const expected = named(rounds.map(({ facts }) => whole(inJepsen(historyOf(facts, spec)))))
    expect(named(await checked(round => textOf(formats.jepsen.write(round, { key: null })), 'edn'))).toEqual(expected)
    const x = await checked(round => textOf(formats.jepsen.write(round, { key: 'x' })), 'x.edn')
    const y = await checked(round => textOf(formats.jepsen.write(round, { key: 'y' })), 'y.edn')
    expect(named(x.map((verdict, at) => (y[at] === 'violated' ? 'violated' : verdict)))).toEqual(expected)
  })
})
