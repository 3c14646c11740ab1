import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { faults } from '#shared/faults/index.ts'
import { planOf } from '#shared/missions/byzantine/lies.ts'
import { commanderIn, LIES, SCHEDULE } from '#shared/missions/byzantine/state.ts'
import type { ByzantineFactTypes, Lie, Order, Self, Variant } from '#shared/missions/byzantine/state.ts'
import { decisionFrom, provenTraitorOf } from '#shared/missions/byzantine/votes.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { byTier, sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { violationErrors } from '../../invariants/contract.ts'
import { runMission } from '../../invariants/missions.ts'
import { violationTextErrors } from '../violation-text.ts'
import { playTestRound } from '../test-rounds.ts'
import { runDecisionCards } from '../card-students.ts'

const mission = missions['byzantine']!

type ByzantineFact = Fact<ByzantineFactTypes>

const violationsIn = (facts: readonly Fact[]) => facts.filter(fact => fact.kind === 'violated')

interface BattleOptions {
  traitor: string
  nodes?: number
  position?: string
  seed?: number
  students?: readonly string[]
}

/** Plays the first battle, which B commands, with the given traitor. */
function playBattle({ traitor, nodes = 5, position, seed = 1, students = [] }: BattleOptions, ...inputs: Input[]) {
  const secretRoles = { ...mission.setup.secretRoles!, assign: () => ({ [traitor]: 'traitor' }) }
  const fixed: Mission = { ...mission, setup: { ...mission.setup, secretRoles } }
  const playedBy = nodeIds(nodes).map(id => (students.includes(id) ? 'student' : 'bot'))
  const settings = { ...createSettings(mission, seed, nodes, 60_000, 'L2', playedBy), ...(position && { position }) }
  const facts: Fact[] = []
  const sim = startSimulation({ mission: fixed, faults, sink: fact => void facts.push(fact) }, seed, settings)
  for (const input of inputs) sim.submit(input)
  sim.runUntil(SCHEDULE.battleMs - 1)
  return facts as ByzantineFact[]
}

const act = (node: string, atMs: number, action: { kind: string; [field: string]: string | number }): Input => ({
  kind: 'act',
  atMs,
  seat: nodeIds(7).indexOf(node),
  action,
})

/** Returns every way to give each of `count` recipients a lie. */
const allLies = (count: number): Lie[][] =>
  count === 0 ? [[]] : allLies(count - 1).flatMap(rest => LIES.map(lie => [lie, ...rest]))

/** Returns the violations of a battle for every plan of a traitorous commander and of a traitorous lieutenant. */
function violationsOfEveryPlan(nodes: number, position?: string) {
  const play = (traitor: string, lies: Lie[], ...before: Input[]) =>
    playBattle(
      { traitor, nodes, students: ['B', traitor], ...(position && { position }) },
      ...before,
      act(traitor, 4_000, { kind: 'betray', plan: planOf(lies) }),
      ...(traitor === 'B' ? [] : [{ kind: 'seat', atMs: 4_000, seat: 1, playedBy: 'bot' } as const]),
    )
  return [
    ...allLies(nodes - 1).map(lies => play('B', lies)),
    ...['attack', 'retreat'].flatMap(order =>
      allLies(nodes - 2).map(lies => play('C', lies, act('B', 0, { kind: 'order', order }))),
    ),
  ].flatMap(violationsIn)
}

describe('one traitor', tierOf(mission), () => {
  test.each([4, 5, 6, 7].slice(0, byTier({ test: 2, soak: 4 })))('cannot split %i generals with any plan', nodes =>
    expect(violationsOfEveryPlan(nodes)).toEqual([]),
  )

  test('defeats three generals, and nobody is to blame', () => {
    const found = violationsOfEveryPlan(3, 'three-generals').map(({ invariant, values }) => [
      invariant,
      values['assumption'],
    ])
    expect(new Set(found.map(String))).toEqual(new Set(['validity,enough-generals']))
  })

  test('cannot split three generals who use signatures', () => expect(violationsOfEveryPlan(3, 'signed')).toEqual([]))

  test('must deceive somebody', () => {
    const honest = act('B', 0, { kind: 'betray', plan: planOf(['attack', 'attack', 'attack', 'attack']) })
    const facts = playBattle({ traitor: 'B', students: ['B'] }, honest)
    expect(facts.find(fact => fact.kind === 'refused')).toMatchObject({ reason: { code: 'must-deceive' } })
  })
})

describe('a loyal general', () => {
  const sentBy = (node: string, facts: readonly ByzantineFact[]): Order[] =>
    facts.flatMap(fact => (fact.kind === 'sent' && fact.node === node ? [fact.body.order] : []))

  test('cannot lie to some generals only', () => {
    const facts = playBattle({ traitor: 'C', students: ['B'] }, act('B', 0, { kind: 'betray', plan: 5 }))
    expect(facts.find(fact => fact.kind === 'refused')).toMatchObject({ reason: { code: 'not-traitor' } })
  })

  test('has its overdue order and relay sent in time', () => {
    const facts = playBattle({ traitor: 'E', students: ['A', 'B'] })
    const [order] = sentBy('B', facts)
    expect(sentBy('A', facts)).toEqual([order, order, order])
    const missed = facts.flatMap(fact =>
      fact.kind === 'replied' && fact.reply.kind === 'decision' ? fact.reply.missed : [],
    )
    expect(missed.filter(node => node !== 'E')).toEqual([])
  })

  test('that forgets its votes in a restart is not mistaken for a slow network', () => {
    const restart: Input = {
      kind: 'fault',
      atMs: 8_000,
      id: 'r',
      type: 'restart',
      params: { nodes: ['A'] },
      durationMs: 1_000,
    }
    const facts = playBattle(
      { traitor: 'E', students: ['B'] },
      act('B', 0, { kind: 'order', order: 'attack' }),
      restart,
    )
    expect(violationsIn(facts).find(({ invariant }) => invariant === 'validity')?.values['assumption']).toBe(
      'no-restart',
    )
  })

  test('does not relay again after a restart that erased its order', () => {
    const crash: Input = {
      kind: 'fault',
      atMs: 5_000,
      id: 'c',
      type: 'crash',
      params: { nodes: ['A'] },
      durationMs: 500,
    }
    const facts = playBattle({ traitor: 'E', students: ['B'] }, act('B', 0, { kind: 'order', order: 'attack' }), crash)
    expect(sentBy('A', facts)).toEqual(['attack', 'attack', 'attack'])
  })
})

describe('the votes of lieutenant A', () => {
  /** Returns A after the relay deadline. The messages of B, C, D and E are `a`ttack, `r`etreat or `-` for none. */
  function holding(messages: string, variant: Variant = 'oral', extra: ScriptStep[] = []): Self {
    const deliveries = messages.split('').flatMap((letter, index): ScriptStep[] => {
      const order = letter.toLowerCase() === 'a' ? 'attack' : 'retreat'
      const message = { kind: index === 0 ? 'order' : 'relay', battle: 1, order, isSigned: /[A-Z]/.test(letter) }
      return letter === '-' ? [] : [{ from: 'BCDE'.charAt(index), message }]
    })
    const start: ScriptStep = {
      set(self) {
        self.clockMs = CLOCK_START_MS
        Object.assign(self.disk, { variant })
      },
    }
    const steps = [start, ...deliveries, { afterMs: SCHEDULE.relayDeadlineMs }, ...extra]
    return runScript(mission, createScriptedNode(mission), steps).self as Self
  }

  test.each([
    ['aaaa', 'attack', undefined],
    ['aara', 'attack', undefined],
    ['raaa', 'attack', 'B'],
    ['aarr', 'retreat', 'B'],
    ['-aaa', 'attack', 'B'],
    ['aar-', 'retreat', undefined],
    ['aaa-', 'attack', 'E'],
  ])('%s mean %s, and prove that the traitor is %s', (messages, decision, traitor) => {
    const self = holding(messages)
    expect([decisionFrom(self), provenTraitorOf(self)]).toEqual([decision, traitor])
  })

  test('ignore a vote that arrives after its deadline', () => {
    const late = { from: 'E', message: { kind: 'relay', battle: 1, order: 'attack', isSigned: false } }
    expect(decisionFrom(holding('aar-', 'oral', [late]))).toBe('retreat')
  })

  test.each([
    ['Arrr', 'attack'],
    ['AAAR', 'retreat'],
    ['-Arr', 'attack'],
    ['-aaa', 'retreat'],
  ])('%s, of which the capitals are signed, mean %s', (messages, decision) =>
    expect(decisionFrom(holding(messages, 'signed'))).toBe(decision),
  )
})

describe('a round of correct bots', tierOf(mission), () => {
  const optionsOf = (seed: number, change: Partial<HeadlessOptions>): HeadlessOptions =>
    withStartPosition(mission, { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default', ...change })

  test.each([
    ['three-generals', ['enough-generals']],
    ['two-traitors', ['one-traitor']],
    ['slow-link', ['synchrony']],
    ['signed', []],
  ])('from %s breaks the assumptions %j, with minimal witnesses', (position, assumptions) => {
    const runs = seedsUpTo(sampleSize({ test: 3, soak: 15 })).map(seed =>
      runMission(mission, optionsOf(seed, { position })),
    )
    const broken = runs.flatMap(({ facts }) => violationsIn(facts)).map(({ values }) => values['assumption'])
    expect([...new Set(broken)]).toEqual(assumptions)
    const errors = runs.flatMap(run =>
      violationsIn(run.facts).flatMap(fact => [
        ...violationErrors(mission.scoring.invariants[fact.invariant]!, run, fact),
        ...violationTextErrors(mission.id, fact),
      ]),
    )
    expect(errors).toEqual([])
  })

  test('blames every split under partitions, loss, crashes and pauses on synchrony or a restart', () => {
    const { 'power-cut': _notAllowed, ...randomLimits } = missions['election']!.faults.randomLimits
    const underAllFaults = { ...mission, faults: { ...mission.faults, randomLimits } }
    const assumptions = new Set()
    for (const seed of seedsUpTo(sampleSize({ test: 20, soak: 100 })))
      playTestRound(underAllFaults, optionsOf(seed, { chaos: 'random', nodes: 4 + (seed % 4) }), fact => {
        if (fact.kind === 'violated' && fact.severity === 'severe') assumptions.add(fact.values['assumption'] ?? seed)
      })
    expect([...assumptions].filter(code => code !== 'no-restart')).toEqual(['synchrony'])
  })

  test.each(['good', 'obeys-the-commander'])(
    'with the rules %s has complaints about exactly the lost battles',
    rules => {
      const facts: Fact[] = []
      playTestRound(
        mission,
        optionsOf(1, { stage: 'guided', rules, durationMs: 600_000 }),
        fact => void facts.push(fact),
      )
      const complained = facts.flatMap(fact => (fact.kind === 'complained' ? [fact.complaint.values['battle']] : []))
      expect(new Set(complained)).toEqual(new Set(violationsIn(facts).map(({ values }) => values['battle'])))
      expect(complained.length === 0).toBe(rules === 'good')
    },
  )

  test('has the commander as its traitor in about half of the battles', () => {
    const draws: boolean[] = []
    for (const seed of seedsUpTo(20))
      playTestRound(mission, optionsOf(seed, {}), fact => {
        if (fact.kind === 'secret-roles') draws.push(commanderIn(nodeIds(5), fact.period) in fact.roles)
      })
    expect(Math.abs(draws.filter(Boolean).length / draws.length - 0.5)).toBeLessThan(0.1)
  })
})

test('a student is never the traitor in homework, whose moves would not be scored', () => {
  const traitors = new Set<string>()
  const onFact = (fact: Fact): void => {
    if (fact.kind === 'secret-roles') for (const node of Object.keys(fact.roles)) traitors.add(node)
  }
  for (const seed of [1, 2, 3]) runDecisionCards(mission, { seed, homework: {}, onFact })
  expect([...traitors].toSorted()).toEqual(['A', 'B', 'C', 'D'])
})
