// The interactive consistency conditions IC1 and IC2 (Lamport, Shostak and Pease, 1982), and termination. All three are
// checked on what the armies are told, and concern only the loyal generals.

import { exercisedByEach, sortWitness } from '../../invariants/common/extractors.ts'
import type { FactHandlers, InvariantReporter } from '../../sim/model/invariant.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import { defineInvariant } from '../kit/checks.ts'
import { commanderIn } from './state.ts'
import type { ByzantineFactTypes, Order, Reply } from './state.ts'

type Assumption = 'enough-generals' | 'one-traitor' | 'no-restart' | 'synchrony'

interface Decision {
  node: NodeId
  reply: Reply
  fact: FactNo
}

/** What is known about the current battle. */
interface Battle {
  number: number
  generalCount: number
  commander: NodeId
  traitors: NodeId[]
  rolesFact: FactNo
  /** The order of a loyal commander. */
  order: { value: Order; fact: FactNo } | null
  /** The first relay of a loyal lieutenant whom a loyal commander's order did not reach in time. */
  missedOrder: { node: NodeId; fact: FactNo } | null
  /** The latest restart of each general, which erased the votes that it held. */
  restartFacts: { [node: NodeId]: FactNo }
  /** The first decision of a loyal lieutenant. */
  firstDecision: Decision | null
}

type State = { battle: Battle | null }

const isLoyal = ({ traitors }: Battle, node: NodeId): boolean => !traitors.includes(node)

const battleFolds: FactHandlers<State, ByzantineFactTypes> = {
  'secret-roles'(state, { period, roles, n }, _checker, { nodes }) {
    state.battle = {
      number: period,
      generalCount: nodes.length,
      commander: commanderIn(nodes, period),
      traitors: Object.keys(roles).toSorted(),
      rolesFact: n,
      order: null,
      missedOrder: null,
      restartFacts: {},
      firstDecision: null,
    }
  },
  acted({ battle }, { node, action, n }) {
    if (battle === null || !isLoyal(battle, node) || !isLoyal(battle, battle.commander)) return
    if (action.kind === 'order') battle.order = { value: action.order, fact: n }
    if (action.kind === 'relay' && action.held === 'missing') battle.missedOrder ??= { node, fact: n }
  },
  restarted({ battle }, { node, n }) {
    if (battle !== null) battle.restartFacts[node] = n
  },
}

/** Returns the assumption of the algorithm that did not hold for these decisions, with any further evidence. */
function findBrokenAssumption(battle: Battle, decisions: readonly Decision[]): [Assumption, ...FactNo[]] | null {
  const { traitors, generalCount, missedOrder, restartFacts } = battle
  if (traitors.length > 1) return ['one-traitor']
  if (generalCount <= 3 * traitors.length && decisions.some(({ reply }) => !reply.isSigned)) return ['enough-generals']
  const lacking = decisions.find(({ reply }) => reply.missed.some(node => isLoyal(battle, node))) ?? missedOrder
  if (lacking === null) return null
  const evidence = lacking === missedOrder ? [lacking.fact] : []
  const restartFact = restartFacts[lacking.node] ?? Infinity
  return restartFact < lacking.fact ? ['no-restart', restartFact, ...evidence] : ['synchrony', ...evidence]
}

/** Reports the battle's violation. `facts` are those that it needs besides the roles and the decisions. */
function report(
  checker: InvariantReporter,
  battle: Battle,
  { decisions, facts = [] }: { decisions: readonly Decision[]; facts?: readonly FactNo[] },
  values: { [name: string]: Json },
): void {
  const [assumption, ...evidence] = findBrokenAssumption(battle, decisions) ?? []
  const witness = sortWitness(battle.rolesFact, ...decisions.map(({ fact }) => fact), ...facts, ...evidence)
  checker.reportViolation(`battle ${battle.number}`, witness, {
    ...values,
    battle: battle.number,
    traitors: battle.traitors,
    ...(assumption !== undefined && { assumption }),
  })
}

const coverage = exercisedByEach<NodeId>({ replied: ({ node }) => node })

/** IC1: all loyal lieutenants obey the same order. */
const agreement = defineInvariant<State, ByzantineFactTypes>({
  severity: 'severe',
  init: () => ({ battle: null }),
  folds: {
    ...battleFolds,
    replied({ battle }, { node, reply, n }, checker) {
      if (reply.kind !== 'decision') return
      if (battle?.number !== reply.battle || !isLoyal(battle, node) || node === battle.commander) return
      const decision = { node, reply, fact: n }
      const first = (battle.firstDecision ??= decision)
      if (first.reply.order === reply.order) return
      const [attacker, retreater] = reply.order === 'attack' ? [node, first.node] : [first.node, node]
      report(checker, battle, { decisions: [first, decision] }, { attacker, retreater })
    },
  },
  coverage,
})

/** IC2: if the commander is loyal, every loyal lieutenant obeys its order. The commander's own army must as well. */
const validity = defineInvariant<State, ByzantineFactTypes>({
  severity: 'severe',
  init: () => ({ battle: null }),
  folds: {
    ...battleFolds,
    replied({ battle }, { node, reply, n }, checker) {
      if (reply.kind !== 'decision') return
      if (battle?.number !== reply.battle || !isLoyal(battle, node)) return
      const { order, commander } = battle
      if (order === null || order.value === reply.order) return
      const witness = { decisions: [{ node, reply, fact: n }], facts: [order.fact] }
      report(checker, battle, witness, { general: node, commander, order: order.value })
    },
  },
  coverage,
})

/** Every loyal general that is running decides before the battle ends. */
const termination = defineInvariant<State, ByzantineFactTypes>({
  severity: 'liveness',
  init: () => ({ battle: null }),
  folds: {
    ...battleFolds,
    expired({ battle }, { node, client, n }, checker, { nodes }) {
      // Another army's scout needs no decision.
      if (node !== nodes[client]) return
      if (battle === null || !isLoyal(battle, node)) return
      checker.reportViolation(`${node} ${battle.number}`, [battle.rolesFact, n], { node, battle: battle.number })
    },
  },
  coverage: exercisedByEach<NodeId>({ replied: ({ node }) => node, expired: ({ node }) => node }),
})

export const invariants = { agreement, validity, termination }
