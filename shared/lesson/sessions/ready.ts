import { SESSION_FORMAT } from '../../classroom/session/plan.ts'
import type { Cue, SessionMission, SessionPlan, SessionStep, WhenLate } from '../../classroom/session/plan.ts'
import type { ResultPart } from '../../classroom/session/shown.ts'
import { stops } from '../../scenarios/registry.ts'
import { assert } from '../../sim/model/assert.ts'
import type { CardId } from '../cards/ids.ts'
import type { SheetId } from '../sheets/ids.ts'

/** The ready session plans: the first lesson, a class of play, and the nine classes of three weeks. */

/** Ready words for a step: what students do, and what the instructor says. */
export type ScriptId =
  | 'join'
  | 'first-concepts'
  | 'first-round'
  | 'first-debrief'
  | 'time-concepts'
  | 'pairs'
  | 'sentences'
  | 'terms'
  | 'rules'
  | 'election-rules'
  | 'demo'
  | 'election-demo'
  | 'play'
  | 'moment'
  | 'play-again'
  | 'compare'
  | 'replay'
  | 'sheet'
  | 'loop'
  | 'home'

type ReadyStep = SessionStep & { script: ScriptId }

const step = (kind: SessionStep['kind'], minutes: number, script: ScriptId, ...cues: Cue[]): ReadyStep => ({
  kind,
  minutes,
  script,
  cues,
})
const late = (how: WhenLate, cue: Cue): Cue => ({ ...cue, late: how })
const card = (id: CardId): Cue => ({ kind: 'card', card: id })
const votedCard = (id: CardId): Cue => ({ kind: 'card', card: id, isVoted: true })
const spareCard = (id: CardId): Cue => late('skip', card(id))
const sheet = (id: SheetId, minutes: number): Cue => ({ kind: 'sheet', sheet: id, minutes })
const result = (part: ResultPart): Cue => ({ kind: 'result', part })
const home = (...sheets: SheetId[]): Cue => ({ kind: 'home', sheets })

/** A first lesson on distributed systems, with one round as its activity. */
const lesson: SessionPlan = {
  format: SESSION_FORMAT,
  ready: 'lesson',
  mission: { scenario: 'quorum-store', level: 'L2', sameLuck: false, faults: 'cut' },
  steps: [
    step('orient', 5, 'join', { kind: 'code' }, spareCard('definition')),
    step(
      'concepts',
      10,
      'first-concepts',
      late('skip', votedCard('illusions')),
      votedCard('silence'),
      votedCard('replication-sharding'),
      votedCard('quorum'),
    ),
    step('play', 5, 'first-round', { kind: 'round', minutes: 4 }),
    step('debrief', 4, 'first-debrief', result('moment'), result('answer')),
    step('worksheet', 5, 'sheet', late('short', sheet('partition-table', 5))),
    step(
      'concepts',
      14,
      'time-concepts',
      card('clocks'),
      card('lamport'),
      spareCard('vectors'),
      card('failures'),
      card('slow-or-dead'),
    ),
    step('discuss', 8, 'pairs', card('cap'), spareCard('degrade'), { kind: 'blank' }),
    step('close', 5, 'sentences', late('short', { kind: 'sentences' }), sheet('reflection', 3)),
    step('slack', 4, 'terms', late('skip', { kind: 'terms' }), home('time-budget', 'explain', 'reflection')),
  ],
}

/** A class that is all play. `cards`: one after each round, and one at the end. */
interface Played {
  mission: Pick<SessionMission, 'scenario'> & Partial<SessionMission>
  cards: readonly [first: CardId, second: CardId, last?: CardId]
  sheet: SheetId
  /** Of the sheet's questions. */
  question?: number
  hasLab?: true
}

/** Two rounds, and the replay of one. */
function played(
  ready: string,
  { mission, cards: [first, second, last], sheet: id, question, hasLab }: Played,
): SessionPlan {
  const isElection = mission.scenario === 'election',
    written: Cue = { kind: 'sheet', sheet: id, minutes: 7, ...(question === undefined ? {} : { question }) }
  return {
    format: SESSION_FORMAT,
    ready,
    mission: { level: 'L2', sameLuck: true, faults: 'mission', ...mission },
    steps: [
      step('brief', 5, isElection ? 'election-rules' : 'rules', late('skip', { kind: 'code' }), { kind: 'rules' }),
      step('demo', 3, isElection ? 'election-demo' : 'demo', late('skip', { kind: 'demo' })),
      step('play', 5, 'play', { kind: 'round', minutes: 5 }),
      step('debrief', 6, 'moment', result('moment'), result('answer'), spareCard(first)),
      step('play', 5, 'play-again', late('short', { kind: 'round', minutes: 5 })),
      step('debrief', 6, 'compare', result('answer'), spareCard(second)),
      step(
        'replay',
        10,
        'replay',
        late('short', { kind: 'replay' }),
        ...(hasLab ? [late('skip', { kind: 'lab' })] : []),
      ),
      step('worksheet', 7, 'sheet', late('skip', written)),
      step('slack', 3, last === 'loop' ? 'loop' : 'home', ...(last === undefined ? [] : [spareCard(last)]), home()),
    ],
  }
}

const election: Played = { mission: { scenario: 'election' }, cards: ['silence', 'lease', 'loop'], sheet: 'leader-map' }

/**
 * Classes 2 to 9. Each plays the mission that has its number on the course map; `mission` says what else holds for it,
 * and `untilThen` what is played while the map has none.
 */
const CLASSES: readonly (Omit<Played, 'mission'> & {
  mission?: Partial<SessionMission>
  untilThen?: Played['mission']
})[] = [
  { cards: ['slow-or-dead', 'measure-first'], sheet: 'detector', hasLab: true },
  { cards: ['vectors', 'dynamo'], sheet: 'stamps' },
  { cards: ['cap', 'ladder'], sheet: 'reflection', question: 3 },
  { cards: election.cards, sheet: 'leader-map' },
  {
    cards: ['fencing', 'truetime'],
    sheet: 'reflection',
    question: 2,
    untilThen: { scenario: 'election', faults: 'leader-paused' },
  },
  { cards: ['idempotency', 'backpressure', 'kafka'], sheet: 'reflection', question: 4 },
  { cards: ['copy-or-split', 'crdt'], sheet: 'explain' },
  { cards: ['tail', 'circuit-breaker'], sheet: 'time-budget', mission: { level: 'L3' } },
]

export const readyPlans = { lesson, game: played('game', election) } as const

/** The plans of the course's classes: the first is that of class 1. */
export const coursePlans: readonly SessionPlan[] = [
  { ...lesson, ready: 'class-1' },
  ...CLASSES.map(({ mission, untilThen, ...rest }, index) => {
    const classNumber = index + 2,
      stop = stops.find(one => one.classNumber === classNumber),
      toPlay = stop === undefined ? untilThen : { ...mission, scenario: stop.id }
    assert(toPlay !== undefined, `class ${classNumber} has no mission`)
    return played(`class-${classNumber}`, { ...rest, mission: toPlay })
  }),
]

/** Which class of the course a plan is, or was made from; null for none. */
export function classNumberOf({ ready }: SessionPlan): number | null {
  const index = coursePlans.findIndex(plan => plan.ready === ready)
  return index < 0 ? null : index + 1
}
