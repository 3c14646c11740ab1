// The coach of `latency-budget`: hedge a late part, wait for one that is not late, and shed load at a full queue.

import type { PlayText } from '#text/missions/latency-budget'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { queueLimit } from '../protocol.ts'
import { STALL_MS, timings } from '../state.ts'
import type { LatencyBudgetTypes, PagePart } from '../state.ts'
import { drawTraceBoard } from './board.ts'
import { drawQueues } from './queues.ts'
import type { QueuedGet } from './queues.ts'
import { hasArrived, traceOf, withSpans } from './trace.ts'

type Step = ScriptStep<LatencyBudgetTypes>
type Lesson = CoachLesson<LatencyBudgetTypes>

/** The first replicas of this page's parts are B, C and D, and the second ones are C, D and E. */
const PAGE = 40
/** How long a part takes if its GET arrives as a stall begins. */
const STALLED_PART_MS = STALL_MS + 4_000
const { hedgeDelayMs, giveUpDelayMs } = timings('L2')

const seconds = (count: number): Step => ({ afterMs: count * 1_000 })
const receive = (from: NodeId, kind: 'get' | 'part', part: PagePart): Step => ({
  from,
  message: { kind, request: 1, page: PAGE, part },
})

const twoPartsAfterFiveSeconds: Step[] = [
  { request: { kind: 'page', page: PAGE, hedgeDelayMs, giveUpDelayMs } },
  seconds(4),
  receive('B', 'part', 'picture'),
  seconds(1),
  receive('C', 'part', 'text'),
]
const replyComplete: Step[] = [seconds(1), { act: { kind: 'reply-complete', request: 1 } }]

/** Draws the queues of a cluster in which each node has `getsAt` its seat. */
const queuesRisk =
  (t: PlayText, getsAt: (seat: number) => QueuedGet[]): Lesson['drawRisk'] =>
  (self, context) => {
    const queues = [self.id, ...self.peers].map((id, seat) => ({ id, gets: getsAt(seat) }))
    return drawQueues({ ownId: self.id, queues, limit: queueLimit(self) }, context, t)
  }

const pageRisk =
  (t: PlayText): Lesson['drawRisk'] =>
  (self, context, option) => {
    if (option === 'hedge') return queuesRisk(t, () => ['other', 'excess', 'excess'])(self, context, option)
    const trace = { ...traceOf(self, self.requests[0], t), marker: null }
    if (option !== 'wait') {
      const reply = option === 'reply-complete' ? 'complete' : 'partial'
      return drawTraceBoard(self, { ...trace, reply, isFaulty: true }, context, t)
    }
    const stalled = withSpans(trace, spans =>
      hasArrived(spans) ? spans : spans.slice(0, 1).map(span => ({ ...span, state: 'stalled', toMs: STALLED_PART_MS })),
    )
    return drawTraceBoard(self, stalled, context, t)
  }

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: [...twoPartsAfterFiveSeconds, seconds(4)],
    rightOption: 'hedge',
    sequel: [seconds(2), seconds(2), receive('E', 'part', 'prices'), ...replyComplete],
    ...t.coach.hedge,
    drawRisk: pageRisk(t),
  },
  {
    script: twoPartsAfterFiveSeconds,
    rightOption: 'wait',
    sequel: [seconds(1), receive('D', 'part', 'prices'), ...replyComplete],
    ...t.coach.wait,
    drawRisk: pageRisk(t),
  },
  {
    script: ['B', 'C', 'D', 'E'].map(from => receive(from, 'get', 'text')),
    rightOption: 'shed-load',
    sequel: [seconds(2), seconds(2)],
    ...t.coach.shedLoad,
    drawRisk: queuesRisk(t, seat =>
      seat === 0 ? ['other', 'other', 'other', 'excess', 'excess'] : Array<QueuedGet>(seat % 2).fill('other'),
    ),
  },
]
