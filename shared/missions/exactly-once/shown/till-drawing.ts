import { labelled, line, text } from '../../kit/drawing.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Canvas, Drawing, Mark, Point, BoxStyle } from '../../../sim/model/view/drawing.ts'
import type { PendingRequest } from '../../../sim/model/types.ts'
import { bankIn, purchaseOf } from '../state.ts'
import type { Message, Operation, Self, Tries } from '../types.ts'
import type { OnceWords } from '../words/en.ts'
import { bookedKeys } from './booked-keys.ts'

/** What a till can know of its charge: of a silence three stories, side by side and equal; of a second key two. */

type Say = OnceWords['till']
type Story = keyof Say['stories']

/** No answer can come sooner, so until then silence says nothing: the shortest ways, and the desk. In ms. */
const ANSWER_MS_MIN = 6_000

/** A place between the till (0) and the bank (100), in the lane of charges (-1), of answers (1), or between them. */
type Along = (percent: number, lane: -1 | 0 | 1) => Point

const packet = (at: Point, message: Message['kind']): Mark => ({
  kind: 'packet',
  at,
  message,
  ...(message === 'busy' ? { hollow: true } : {}),
})
const way = (from: Point, to: Point): Mark => line([from, to], { dash: 'dashed', color: 'strong' })
const arriving = (from: Point, to: Point): Mark => line([from, to], { dash: 'dashed', color: 'strong', arrow: true })
const charged = (at: Along): Mark[] => [arriving(at(0, -1), at(100, -1)), packet(at(50, -1), 'charge')]
const answered = (at: Along, word: 'booked' | 'busy'): Mark[] => [
  ...charged(at),
  arriving(at(100, 1), at(0, 1)),
  packet(at(50, 1), word),
]
const answeredTwice = (at: Along): Mark[] => [
  arriving(at(0, -1), at(100, -1)),
  arriving(at(100, 1), at(0, 1)),
  ...[30, 70].flatMap(percent => [packet(at(percent, -1), 'charge'), packet(at(percent, 1), 'booked')]),
]

/** What travels in each story, and how the bank's book looks in it. */
const STORIES: { readonly [S in Story]: { tone: BoxStyle; marks(at: Along): Mark[] } } = {
  sent: { tone: 'unknown', marks: at => [way(at(0, 0), at(65, 0)), packet(at(30, 0), 'charge')] },
  chargeLost: {
    tone: 'empty',
    marks: at => [way(at(0, 0), at(65, 0)), packet(at(30, 0), 'charge'), { kind: 'cross', at: at(82, 0) }],
  },
  answerLost: {
    tone: 'told',
    marks: at => [
      ...charged(at),
      way(at(100, 1), at(35, 1)),
      packet(at(70, 1), 'booked'),
      { kind: 'cross', at: at(18, 1) },
    ],
  },
  inLine: {
    tone: 'empty',
    marks: at => [
      way(at(0, 0), at(35, 0)),
      ...[82, 60].map((percent): Mark => ({ kind: 'packet', at: at(percent, 0), message: 'charge', dim: true })),
      packet(at(38, 0), 'charge'),
    ],
  },
  booked: { tone: 'told', marks: at => answered(at, 'booked') },
  otherLost: { tone: 'told', marks: at => answered(at, 'booked') },
  otherBooked: { tone: 'own', marks: answeredTwice },
  twice: { tone: 'own', marks: answeredTwice },
  busy: { tone: 'unknown', marks: at => answered(at, 'busy') },
  unsent: { tone: 'unknown', marks: at => [line([at(0, 0), at(100, 0)], { dash: 'dotted' })] },
}

/** One story round `x`. The bank stands above the till, or to its right where there is little height. */
function column(self: Self, story: Story, x: number, { isCompact, height }: Canvas, say: Say): Mark[] {
  const { title, book, moral } = say.stories[story]
  const { tone, marks } = STORIES[story]
  const at: Along = isCompact
    ? (percent, lane) => [x - 35 + (70 * percent) / 100, 80 + 15 * lane]
    : (percent, lane) => [x - 50 + 16 * lane, 194 - (88 * percent) / 100]
  return [
    text([x, isCompact ? 37 : 44], title, { sizePx: isCompact ? 13 : 15, color: 'strong' }),
    { kind: 'node', at: isCompact ? [x - 56, 80] : [x - 50, 217], id: self.id, own: true },
    { kind: 'node', at: isCompact ? [x + 56, 80] : [x - 50, 83], id: bankIn(self.roles), own: false },
    ...marks(at),
    ...labelled(isCompact ? [x - 34, 116] : [x - 18, 69], 108, 28, tone, book),
    text([x, height - 11], moral),
  ]
}

type Known = [headline: string, stories: Story[]]

/** Null unless the bank has booked two keys of the purchase. */
function knownDouble(self: Self, purchase: string, sent: Pick<Tries, 'keys' | 'booked'>, say: Say): Known | null {
  const [first, second] = bookedKeys(self, sent)
  return first === undefined || second === undefined ? null : [say.twice(purchase, first, second), ['twice']]
}

function knownBooked(self: Self, purchase: string, tries: Tries, say: Say): Known {
  if (new Set(tries.keys).size === 1) return [say.booked(purchase), ['booked']]
  return knownDouble(self, purchase, tries, say) ?? [say.otherKey(purchase), ['otherLost', 'otherBooked']]
}

/** The second “booked” often comes when the customer has left. */
function knownAlone(self: Self, say: Say): Known {
  const last = self.memory.told.at(-1)
  return (last && knownDouble(self, purchaseOf(last), last, say)) ?? [say.noClient, ['unsent']]
}

function knownOf(self: Self, request: PendingRequest<Operation> | null, say: Say): Known {
  if (request === null) return knownAlone(self, say)
  const tries = self.memory.tries[request.n]
  const purchase = purchaseOf(request.operation)
  if (tries === undefined) return [say.unsent(purchase), ['unsent']]
  if (tries.booked !== null) return knownBooked(self, purchase, tries, say)
  if (tries.isBusy) return [say.busy(purchase), ['busy']]
  if (self.clockMs - tries.firstAtMs < ANSWER_MS_MIN) return [say.sent(purchase), ['sent']]
  return [
    say.silence(formatSecondsWithUnit(self.clockMs - tries.sinceMs, 'whole')),
    ['chargeLost', 'answerLost', 'inLine'],
  ]
}

/** `request`: the customer in the student's hand; without one, the first who waits. */
export function tillDrawing(self: Self, canvas: Canvas, request: PendingRequest<Operation> | null, say: Say): Drawing {
  const [headline, stories] = knownOf(self, request ?? self.requests[0] ?? null, say)
  const width = canvas.width / stories.length
  return {
    summary: [headline, ...stories.map(story => `${say.stories[story].title}: ${say.stories[story].moral}.`)].join(' '),
    marks: [
      text([canvas.width / 2, 11], headline, { sizePx: canvas.isCompact ? 15 : 18, color: 'strong' }),
      ...stories.flatMap((story, at) => column(self, story, width * (at + 0.5), canvas, say)),
      ...stories.slice(1).map((_, at) =>
        line(
          [
            [width * (at + 1), 34],
            [width * (at + 1), canvas.height],
          ],
          { dash: 'dotted' },
        ),
      ),
    ],
  }
}
