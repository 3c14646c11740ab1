import { formatList } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { Assumption, InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import { english as positions } from './positions/en.ts'
import { NOBODY } from './state.ts'
import type { ByzantineFactTypes, HeldOrder, Lie, Message, Order, Refusal, Tally } from './state.ts'

const lesson: Lesson = {
  brief:
    'You are a general. In each battle the commander gives an order. The others, the lieutenants, relay it and count the votes. Loyal generals must all attack or all retreat, and must obey a loyal commander. One general is secretly a traitor. When that is you, lie: you win if a loyal general miscounts.',
  ruleCard: {
    title: 'Rules for loyal generals',
    rules: [
      { strong: 'As the commander,', rest: 'send everyone the same order, and follow it yourself.' },
      { strong: 'As a lieutenant, relay the order', rest: 'to the other lieutenants, exactly as you received it.' },
      { strong: 'Count one vote per lieutenant:', rest: 'your order, and what each of the others relays.' },
      { strong: 'Attack with more than half of the votes,', rest: 'even against your order. Retreat on a tie.' },
      { strong: 'A late message counts as retreat,', rest: 'whatever it says.' },
      {
        strong: 'This tolerates one traitor.',
        rest: 'For f traitors you need 3f + 1 generals, and f relay steps after the order.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Ask for silence and hidden screens. Shouting would be a broadcast, and showing a screen a signature.',
      question: 'The commander orders you to attack. The other three lieutenants relay retreat. What do you do?',
      answers: ['Attack', 'Retreat', 'Wait for a new order'],
    },
    {
      atMs: 80_000,
      cue: 'Duplicate some messages. Only the first message of each general counts, so nothing changes.',
      faultType: 'duplicate',
    },
    {
      atMs: 160_000,
      cue: 'Ask what one differing vote proves. The generals agree without finding the traitor.',
      question: 'Your order and two relays say attack. D relays retreat. Who is the traitor?',
      answers: ['D', 'The commander', 'Either of them'],
    },
    {
      atMs: 240_000,
      cue: 'The generals and rounds of messages that are needed without signatures. Play the start position with three generals next.',
      table: {
        head: ['Traitors', 'Generals', 'Message rounds'],
        rows: [
          ['1', '4', '2'],
          ['2', '7', '3'],
          ['f', '3f + 1', 'f + 1'],
        ],
      },
    },
  ],
  questions: [
    {
      question: 'A traitor commands and sends different orders. Why do the lieutenants still agree?',
      facts: 'agreement',
      answers: ['They identify the traitor', 'After the relays they all hold the same votes', 'They always retreat'],
    },
    {
      question: 'Why is it wrong to retreat whenever one vote differs?',
      facts: 'validity',
      answers: ['One liar could overrule a loyal commander', 'It takes longer', 'It needs more messages'],
    },
    {
      question: 'Why does a missing vote count as retreat after its deadline?',
      facts: 'termination',
      answers: ['Its sender has retreated', 'Retreat is safer', 'Otherwise a silent traitor could block the decision'],
    },
  ],
  glossary: {
    'Byzantine fault': 'A node behaves arbitrarily. It may lie, stay silent, or tell its peers different things.',
    commander: 'The general who gives the order in a battle.',
    lieutenant: 'Any general other than the commander.',
    traitor: 'The general with a Byzantine fault. Only the traitor knows who that is.',
    relay: 'To pass the commander’s order on to the other lieutenants.',
    vote: 'What one lieutenant says the order was.',
    equivocate: 'To send conflicting messages to different nodes.',
    synchrony: 'The assumption that every message of a correct node arrives within a known time.',
    signature: 'Proof of who wrote a message. Anyone can check it, and nobody else can produce it.',
    army: 'The troops of one general. They need one decision in each battle.',
  },
}

const orders = { attack: 'attack', retreat: 'retreat', none: 'none yet' }
const did = { attack: 'attacked', retreat: 'retreated' }
const lies: Record<Lie, string> = { ...orders, 'late-attack': 'a late attack', silence: 'nothing' }

const view = {
  orders,
  battle: 'Battle',
  sent: 'Sent',
  attackVotes: 'Votes to attack',
  decision: 'Decision',
  outOf: (count: number, total: number): string => `${count} of ${total}`,
  summary: (battle: number, decision: Order | null): string =>
    `battle ${battle}: ${decision === null ? 'undecided' : did[decision]}`,
  message: (from: string, { kind, order, battle }: Message): string =>
    `${from} ${kind === 'order' ? 'orders' : 'relays'} ${order} in battle ${battle}`,
  request: (battle: number): string => `decide battle ${battle}`,
}

const buttons = {
  order: 'Give the order',
  relay: 'Relay the order',
  decide: 'Answer your army',
  accuse: 'Name the traitor',
  draft: 'Change your lies',
  betray: 'Send your lies',
  sendLate: 'Send the late attack',
  setThreshold: 'Set the votes to attack',
  orders: { attack: 'Attack', retreat: 'Retreat' },
  orderField: 'Order',
  planField: 'Plan',
  suspectField: 'Suspect',
  thresholdField: 'Votes needed to attack',
  thresholdTradeoff: 'fewer: a traitor can cause an attack; more: it can prevent one',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'not-commander': () => 'You do not command this battle.',
  'not-lieutenant': () => 'A commander has nothing to relay.',
  'not-traitor': () => 'You are loyal in this battle.',
  'already-sent': () => 'Your message has already been sent.',
  'order-first': () => 'Give your order first.',
  'must-deceive': () => 'A loyal general would send that. Deceive somebody.',
  'cannot-accuse': () => 'A loyal lieutenant can name one other general, after the relays.',
}

const describeTraitors = (traitors: Json | undefined): string => {
  const names = [traitors].flat().map(String)
  return names.length === 1 ? `The traitor was ${names[0]}.` : `The traitors were ${formatList(names)}.`
}

const invariantText: Record<InvariantId, InvariantText> = {
  agreement: {
    name: 'Agreement',
    statement: 'All loyal lieutenants make the same decision (IC1).',
    prevention: 'Relay exactly what you received, and follow the majority of the votes that arrived in time.',
    sentence: v =>
      `In battle ${v['battle']}, ${v['attacker']} attacked and ${v['retreater']} retreated, although both were loyal. ${describeTraitors(v['traitors'])}`,
  },
  validity: {
    name: 'Validity',
    statement: 'If the commander is loyal, every loyal general follows its order (IC2).',
    prevention: 'Relay exactly what you received, and do not let one differing vote overrule the majority.',
    sentence: v =>
      `In battle ${v['battle']}, the loyal commander ${v['commander']} ordered ${v['order']}, but ${v['general']} ${v['order'] === 'attack' ? did.retreat : did.attack}. ${describeTraitors(v['traitors'])}`,
  },
  termination: {
    name: 'Termination',
    statement: 'Every loyal general decides before the battle ends.',
    prevention: 'Count a vote that misses its deadline as retreat, and then decide.',
    sentence: v => `Battle ${v['battle']} ended before ${v['node']} had answered its army.`,
  },
}

const assumptions: Record<Assumption, string> = {
  'enough-generals': 'at least 3f + 1 generals for f traitors',
  'one-traitor': 'at most one traitor for one relay step',
  synchrony: 'loyal messages arrive by their deadline (synchrony)',
}

const facts: MissionFactText<ByzantineFactTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'order':
        return `${node} orders ${action.order}.`
      case 'relay':
        return `${node} relays ${action.order}.`
      case 'decide':
        return `${node} decides to ${action.order}.`
      case 'accuse':
        return action.suspect === NOBODY ? `${node} cannot tell who lied.` : `${node} accuses ${action.suspect}.`
      case 'draft':
        return `${node} changes its planned lies.`
      case 'betray':
        return `${node} sends ${formatList(Object.entries(action.lies).map(([to, lie]) => `${lies[lie]} to ${to}`))}.`
      case 'send-late':
        return `${node} sends attack after the deadline.`
      case 'set-threshold':
        return `${node} sets the votes needed to attack to ${action.votes}.`
    }
  },
  sent: (from, to, { kind, order }) => `${from} sends ${to} the ${kind} “${order}”.`,
  delivered: (to, from, { kind, order }) => `${to} receives the ${kind} “${order}” from ${from}.`,
}

const wrongMoves = {
  relay(node: string, order: Order, held: HeldOrder): string {
    if (held === 'due') return `${node} relayed ${order} before it had received an order.`
    return `${node} relayed ${order} although ${held === 'missing' ? 'no order had arrived in time' : `its order was ${held}`}.`
  },
  majority: (node: string, order: Order, { attacks, total, needed, due }: Tally): string =>
    `${node} ${did[order]} with ${attacks} of ${total} votes to attack${due > 0 ? ` and ${due} still due` : ''}, where an attack needs ${needed}.`,
  signatures: (node: string, order: Order, { due }: Tally): string =>
    `${node} ${did[order]} ${due > 0 ? 'while a signed order could still arrive' : 'against the signed orders that it held'}.`,
  'own-order': (node: string, order: Order, _tally: Tally): string => `${node} ${did[order]} against its own order.`,
  threshold: (node: string, votes: number): string =>
    `${node} set the votes needed to attack to ${votes}, instead of the smallest majority.`,
}

const debrief = {
  noYes: ['No', 'Yes'],
  isCommanderTraitor: (node: string): string => `Is the commander, ${node}, the traitor in this battle?`,
  hasAnyAttacked: 'Guess: has any other general attacked yet?',
  traitors: (nodes: readonly string[]): string => describeTraitors([...nodes]),
  attackers: (count: number): string => `Other armies that had attacked: ${count}.`,
  decides: (order: Order, { attacks, total, due }: Tally): string =>
    `${attacks} of ${total} votes say attack in time, with ${due} still due. I ${order}.`,
  stillWaits: 'The deadline has passed, but a vote is missing. I wait for it.',
}

export const english = {
  title: 'Can you agree despite a liar?',
  lesson,
  view,
  buttons,
  refusals,
  misconceptions: {
    'obeys-the-commander': 'I heard the order myself, so the relays do not matter.',
    'tie-means-attack': 'Half of the votes are enough to attack.',
    'late-order-counts': 'An order is an order, even if it arrives late.',
    'any-doubt-retreat': 'If any vote says retreat, retreating is the safe choice.',
    'waits-for-every-vote': 'I cannot decide until I have heard from everyone.',
  },
  rules: {
    order: 'As a loyal commander, send everyone the same order.',
    relay: (time: DurationFormatter) =>
      `Relay the order that you received. If none has arrived ${time('orderDeadlineMs')} into the battle, relay retreat.`,
    betray: 'As the traitor, tell each general whatever you like.',
    'send-overdue': 'If your order or relay is about to miss its deadline, send it now.',
    'send-late': 'As the traitor, send a late attack just after the deadline.',
    decide: (time: DurationFormatter) =>
      `Attack with more than half of the votes, and retreat if attack cannot get that many. Votes count until ${time('relayDeadlineMs')} into the battle.`,
    accuse: 'Name a traitor only if your votes prove it.',
  },
  messageLabels: { order: 'order', relay: 'relay' },
  invariants: invariantText,
  assumptions,
  facts,
  traitors: (battle: number, nodes: readonly string[]): string =>
    `Battle ${battle} begins. ${formatList(nodes)} ${nodes.length === 1 ? 'is the traitor' : 'are the traitors'}.`,
  wrongMoves,
  play,
  positions,
  debrief,
  metrics: { 'decision-time': 'Time to decide', attacks: 'Decisions to attack', recovery: 'Recovery time' },
}

/** The text of the mission in any language. */
export type ByzantineText = TranslatedText<typeof english>
