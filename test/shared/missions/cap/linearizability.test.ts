import { describe, expect, test } from 'vitest'
import { describeFact, describeViolation } from '#shared/describe/facts.ts'
import { historyOf } from '#shared/export/history.ts'
import { exportFormats } from '#shared/export/index.ts'
import { INITIAL_SHARE } from '#shared/missions/cap/state.ts'
import type { CapTypes } from '#shared/missions/cap/state.ts'
import { missions } from '#shared/missions/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { HistorySpec } from '#shared/sim/model/workload.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { exportText, randomRound } from '../../export/shop.ts'
import { verdictOf } from '../../consistency/verdict-of.ts'

const cap = missions['cap']!

/** The account as its clients see it. It is independent of the mission's own history, which reads `netChange`. */
const account = (nodes: number): HistorySpec<CapTypes> => ({
  model: 'counter',
  init: INITIAL_SHARE * nodes,
  call: operation =>
    'amount' in operation
      ? { f: 'increment', key: null, arg: operation.kind === 'deposit' ? operation.amount : -operation.amount }
      : { f: 'read', key: null, arg: null },
  response: (_operation, reply) => ({
    status: reply.kind === 'refused' ? 'fail' : 'ok',
    result: reply.kind === 'balance' && reply.isConsistent ? reply.amount : undefined,
  }),
})

/** Plays a round without faults. Returns the verdicts on both histories, and the violated invariants. */
function play(rules: string, seed: number, nodes = 5) {
  const facts: Fact[] = []
  playHeadlessRound(cap, { seed, nodes, durationMs: 300_000, rules, chaos: 'none' }, fact => facts.push(fact))
  const verdictOn = (spec: Parameters<typeof historyOf>[1]) => verdictOf(historyOf(facts, spec))
  return {
    verdict: verdictOn(account(nodes)),
    ownVerdict: () => verdictOn(cap.workload.history!),
    violated: facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : [])),
  }
}

describe('a confirmed balance', tierOf('cap'), () => {
  test.each(seedsUpTo(sampleSize({ test: 2, soak: 30 }), [7]))('is linearizable with correct rules: seed %i', seed => {
    expect(play('good', seed, 3 + ((seed + 5) % 5))).toMatchObject({ verdict: 'fine', violated: [] })
  })

  test('is not linearizable after a single collect, which an invariant and the history both show', () => {
    const { verdict, ownVerdict, violated } = play('collects-once', 9)
    expect([verdict, ownVerdict()]).toEqual(['violated', 'violated'])
    expect(violated).toContain('fresh-or-marked')
  })
})

test('explains an overdraft with the payment that exceeded a share, and the ledgers on disk', tierOf('cap'), () => {
  const { watcher, facts } = playPacedClass(cap, {
    seed: 2,
    paceMs: 1_000,
    minutes: 1,
    strategyOf: () => 'pays-everywhere',
  })
  const incident = watcher.incidents.find(watcher.incidents.idOfViolation(watcher.occurrences()[0]!.effect.n))!
  expect(incident).toMatchObject({ mistake: { code: 'overspending' } })
  expect(describeViolation(incident.violation!, cap)).toMatch(
    /^Overdraft: after node [A-E]’s payment, 105 had been paid out and only 100 paid in/,
  )
  expect(incident.violation!.because).toContain(incident.decision.n)
  expect(describeFact(facts[incident.violation!.because.at(-1)!]!, cap)).toMatch(
    /on disk shows \d+ deposited and \d+ paid out/,
  )
})

describe('the Jepsen export', tierOf('cap'), () => {
  test.each(['cap', 'latency-budget'])('reports each refusal in %s as :fail', id => {
    const round = randomRound(missions[id]!, 1, 120_000)
    const { outcome, history } = round.mission.workload
    const included = new Set(
      round.facts.flatMap(fact =>
        fact.kind === 'requested' && history?.includes?.(fact.operation) !== false ? fact.request : [],
      ),
    )
    const refusals = round.facts.filter(
      fact => fact.kind === 'replied' && included.has(fact.request) && outcome?.(fact.reply) === 'refused',
    )
    const lines = exportText(exportFormats.jepsen.write(round, { key: null })).split('\n')
    expect(refusals.length).toBeGreaterThan(0)
    expect(lines.filter(line => line.includes(':type :fail') && !line.includes(':error'))).toHaveLength(refusals.length)
  })

  test('has the operations on the account, and none on the chat', () => {
    const round = randomRound(cap, 1, 120_000)
    const bankRequests = new Set(
      round.facts.flatMap(fact =>
        'operation' in fact && !['post', 'read'].includes(fact.operation.kind) ? fact.request : [],
      ),
    )
    const text = exportText(exportFormats.jepsen.write(round, { key: null }))
    expect(text.match(/:type :invoke/g)).toHaveLength(bankRequests.size)
    expect(historyOf(round.facts, cap.workload.history!).operations).toHaveLength(bankRequests.size)
  })
})
