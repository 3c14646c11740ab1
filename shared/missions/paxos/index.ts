import { wordedIn } from '../worded.ts'
import type { MessageSpec, Mission } from '../../sim/model/mission.ts'
import { usualPace } from '../usual/pace.ts'
import { acceptorActionsIn } from './acceptor.ts'
import { allows } from './allows.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { lateMessageIn } from './positions/late-letter.ts'
import { twoGatesIn } from './positions/two-gates.ts'
import { proposerActionsIn } from './proposer.ts'
import { levels, rules } from './rules.ts'
import { betsIn } from './shown/bets.ts'
import { botLogIn } from './shown/diary.ts'
import { drawingIn } from './shown/drawing.ts'
import { tellFactIn } from './shown/facts.ts'
import { debriefIn } from './shown/hindsight.ts'
import { tellingIn } from './shown/view.ts'
import { hear, openBallots, state, timings } from './state.ts'
import type { Message, Paxos } from './types.ts'
import { english } from './words/en.ts'
import type { PaxosWords } from './words/en.ts'
import { workload } from './workload.ts'

const about: MessageSpec<Message>['subject'] = ({ flight, number }) => `${flight}.${number}`

/**
 * One gate for each flight, for ever. Every flight is a single-decree Paxos of its own, and every node is proposer,
 * acceptor and learner (Lamport, “Paxos Made Simple”, 2001, section 2).
 */
const base: Omit<
  Mission<Paxos>,
  | 'title'
  | 'lesson'
  | 'actions'
  | 'refusals'
  | 'view'
  | 'describeMessage'
  | 'describeRequest'
  | 'describeReply'
  | 'badge'
> = {
  id: 'paxos',
  version: 2,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  messages: {
    prepare: { glyph: 'R', family: 'ask', name: 'PREPARE', subject: about },
    promise: { glyph: 'Y', family: 'answer', name: 'PROMISE', subject: about },
    accept: { glyph: 'S', family: 'order', name: 'ACCEPT', subject: about },
    accepted: { glyph: 'K', family: 'answer', name: 'ACCEPTED', subject: about },
    no: { glyph: 'N', family: 'answer', name: 'NO', subject: about, isHollow: () => true },
    chosen: { glyph: 'X', family: 'beat', name: 'CHOSEN', subject: about },
  },
  onDelivery: hear,
  timers: self => ({ rest: openBallots(self)[0]?.ballot.dueMs ?? null }),
  rules,
  levels,
  misconceptions,
  workload,
  pay: { wrongCosts: 3, payer: ({ values }) => values['node'] as string | undefined },
  invariants,
  metrics,
  allowsClockFaults: true,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function paxosIn(words: PaxosWords): Mission<Paxos> {
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: { ...acceptorActionsIn(words.keys), ...proposerActionsIn(words) },
    positions: { 'two-gates': twoGatesIn(words.positions), 'late-letter': lateMessageIn(words.positions) },
    refusals: words.refusals,
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: tellFactIn(words.facts),
    drawing: drawingIn(words),
    ...tellingIn(words.screen),
  }
}

export const paxos = paxosIn(english)
export { paxos as mission, paxosIn as createMission }
