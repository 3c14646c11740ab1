import { describe, expect, test } from 'vitest'
import { playRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { copyOf, holders, newest } from '#shared/missions/quorum-store/state.ts'
import { actionsIn } from '#shared/missions/quorum-store/actions.ts'
import type { Coordination, Copy, QuorumStore, Self } from '#shared/missions/quorum-store/types.ts'
import { english } from '#shared/missions/quorum-store/words/en.ts'
import { missions } from '#shared/missions/index.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Effects, Mission } from '#shared/sim/model/mission.ts'
import { initialTimings } from '#shared/sim/create.ts'

const store = missions['quorum-store'] as Mission
const cut: HeadlessOptions['chaos'] = {
  format: PLAN_FORMAT,
  title: 'A cut',
  scenario: null,
  seed: null,
  steps: [{ do: 'fault', atMs: 30_000, type: 'partition', params: { side: ['A', 'B'] }, durationMs: 90_000 }],
}

/** All breaches of the first so many seeds. */
function violationsOf(rules: string, chaos: HeadlessOptions['chaos'], seeds: number): FactOf<'breached'>[] {
  const found: FactOf<'breached'>[] = []
  for (let seed = 1; seed <= seeds; seed++)
    playRound(store, { seed, nodes: 5, durationMs: 300_000, rules, chaos }, fact => {
      if (fact.kind === 'breached') found.push(fact)
    })
  return found
}

describe('quorums', () => {
  test('R + W not above N breaks linearizability under a partition; with R = W = 3 of 5 the same rounds break nothing', () => {
    expect(violationsOf('no-overlap', cut, 20).map(({ claim: invariant }) => invariant)).toContain('linearizable')
    expect(violationsOf('good', cut, 20)).toEqual([])
  })

  test('R + W above N without write-back: a read of something new, and after it one of something old, is the witness', () => {
    const shown = violationsOf('no-write-back', 'random', 70).filter(
      ({ claim: invariant, values }) => invariant === 'linearizable' && values['shape'] === 'new-old-inversion',
    )
    expect(shown.length).toBeGreaterThan(0)
    expect(store.invariants['linearizable']?.sentence(shown[0]?.values ?? {})).toMatch(
      /^Customer \d read "\d+" from ([xy]) .* and after that customer \d read "\d+" from \1/,
    )
  })

  test('a student who says "stored" too soon is told of the copies that miss it', () => {
    const early = {
      ...store,
      rules: {
        ...store.rules,
        'reply-ok': {
          ...store.rules['reply-ok'],
          when: () => true,
          on: ['message value', 'message stored'],
          act: (self: Self) =>
            Object.entries(self.memory.under).flatMap(([n, one]) =>
              one.phase === 'store' && self.requests.some(each => each.n === Number(n))
                ? [{ kind: 'reply-ok', request: Number(n) }]
                : [],
            ),
        },
      },
    } as unknown as Mission
    const found: FactOf<'breached'>[] = []
    playRound(early, { seed: 2, nodes: 5, durationMs: 120_000, rules: 'good', chaos: 'none' }, fact => {
      if (fact.kind === 'breached') found.push(fact)
    })
    const one = found.find(({ claim: invariant }) => invariant === 'quorum-before-ack')
    expect(store.invariants['quorum-before-ack']?.sentence(one?.values ?? {})).toMatch(
      /^[A-E] told a client that version \d+ of [xy] was stored, when [012] of 5 disks had it\. W was 3\.$/,
    )
  })
})

describe('no-lost-write', () => {
  /** Everybody's process dies, or everybody's power fails, one after the other. */
  const outages = (...types: ('crash' | 'power-cut')[]): HeadlessOptions['chaos'] => ({
    format: PLAN_FORMAT,
    title: 'Outages',
    scenario: null,
    seed: null,
    steps: types.map((type, n) => ({
      do: 'fault',
      atMs: 60_000 + n * 2_000,
      type,
      params: { nodes: ['all'] },
      durationMs: 1_000,
    })),
  })
  const lost = (...types: ('crash' | 'power-cut')[]): number =>
    violationsOf('ack-volatile', outages(...types), 5).filter(({ claim: invariant }) => invariant === 'no-lost-write')
      .length

  test('a write that outlasted the death of every process is on the machines: a power cut after that loses nothing, and nobody is blamed', () => {
    expect(lost('power-cut')).toBeGreaterThan(0)
    expect(lost('crash', 'power-cut')).toBe(0)
  })
})

describe('a coordinator', () => {
  const copy = (counter: number, request: string): Copy => ({ value: String(counter), version: [counter, request] })
  const made = (change: Partial<Coordination> = {}): Self => ({
    id: 'A',
    peers: ['B', 'C', 'D', 'E'],
    clockMs: 50_000,
    timings: initialTimings(store, 'L2', 5),
    disk: { copies: {} },
    inbox: [],
    requests: [
      { n: 1, operation: { kind: 'write', key: 'x', value: '101', read: 3, write: 3 }, atMs: 0, deadlineAtMs: 60_000 },
    ],
    memory: {
      under: { 1: { op: 'A1', phase: 'query', answers: {}, acks: [], chosen: null, sentAtMs: 0, ...change } },
      heardAtMs: {},
    },
  })
  const sent: unknown[] = []
  const out = {
    send: (to: string, message: object) => {
      sent.push([to, message])
    },
    reply: () => undefined,
    redirect: () => undefined,
    sync: () => {
      sent.push('sync')
    },
  } as unknown as Effects<QuorumStore>

  test('of versions with the same counter the name decides, and only copies as new as the newest count as holding it', () => {
    const one = made({ answers: { A: copy(4, 'B2'), B: copy(4, 'C1'), C: copy(3, 'E9'), D: copy(4, 'C1') } }).memory
      .under['1'] as Coordination
    expect(newest(one)).toEqual(copy(4, 'C1'))
    expect(holders(one)).toBe(2)
  })

  test('stores the next version of what it heard of, on its own disk first', () => {
    const self = made({ answers: { A: copy(0, ''), B: copy(7, 'C1'), C: copy(5, 'E9') } })
    sent.length = 0
    actionsIn(english.keys).store.perform(self, { kind: 'store', request: 1, durable: true }, out)
    expect(copyOf(self, 'x')).toEqual({ value: '101', version: [8, 'A1'] })
    expect(sent[0]).toBe('sync')
    expect(sent).toHaveLength(5)
  })

  test('a copy that is older than the own one is acknowledged and not taken', () => {
    const self = made()
    self.disk.copies['x'] = copy(9, 'D1')
    self.inbox.push({
      n: 1,
      from: 'B',
      body: { kind: 'store', op: 'B3', key: 'x', copy: copy(8, 'B3') },
      atMs: 1,
      handled: false,
    })
    sent.length = 0
    actionsIn(english.keys).ack.perform(self, { kind: 'ack', letter: 1, durable: true }, out)
    expect(copyOf(self, 'x')).toEqual(copy(9, 'D1'))
    expect(sent).toEqual(['sync', ['B', { kind: 'stored', op: 'B3', key: 'x', version: [8, 'B3'] }]])
  })

  test('R or W above the number of copies is refused', () => {
    expect(actionsIn(english.keys)['set-quorum'].refusal?.(made(), { kind: 'set-quorum', read: 6, write: 1 })).toEqual({
      code: 'only-copies',
      count: 5,
    })
    expect(
      actionsIn(english.keys)['set-quorum'].refusal?.(made(), { kind: 'set-quorum', read: 5, write: 1 }),
    ).toBeNull()
  })
})
