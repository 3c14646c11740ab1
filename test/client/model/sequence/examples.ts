import { PADDING, requestWidths } from '#client/model/sequence/geometry.ts'
import { overlaps } from '#shared/sim/model/view/board.ts'
import type { SequenceLayout } from '#client/model/sequence/layout.ts'
import type { TextBox } from '#client/model/sequence/geometry.ts'
import type { Bounds } from '#shared/sim/model/view/board.ts'
import type { MessageArrow, SequenceDiagram } from '#shared/sim/model/view/sequence.ts'

/** Returns a message that arrives after 0.3 s, unless `changes` say otherwise. */
export const message = (
  from: string,
  to: string,
  sentMs: number,
  label: string,
  changes: Partial<MessageArrow> = {},
): MessageArrow => ({
  id: `${from}${to} ${sentMs}`,
  from,
  to,
  sentMs,
  endMs: sentMs + 300,
  fate: 'delivered',
  isDelayed: false,
  fault: null,
  label,
  family: 'order',
  ...changes,
})

const oldValue = { fromMs: 0, label: 'x = 205', tone: 'idle' } as const
const newValue = { label: 'x = 507', tone: 'active' } as const

/** A write reaches the majority side of a partition. After a pause of 40 s, A answers a read on its own. */
export const STALE_READ: SequenceDiagram = {
  fromMs: 0,
  toMs: 52_000,
  lanes: [
    { node: 'A', role: 'replica', states: [oldValue] },
    { node: 'B', role: 'replica', states: [oldValue] },
    { node: 'C', role: 'replica', states: [oldValue, { ...newValue, fromMs: 3_000 }] },
    { node: 'D', role: 'replica', states: [oldValue, { ...newValue, fromMs: 3_300 }] },
    { node: 'E', role: 'replica', states: [oldValue, { ...newValue, fromMs: 3_300 }] },
  ],
  requests: [
    { id: 'write', client: 1, node: 'C', fromMs: 2_000, toMs: 6_000, label: 'write 507', reply: 'OK', isWrong: false },
    { id: 'read', client: 2, node: 'A', fromMs: 47_000, toMs: 50_000, label: 'read x', reply: '205', isWrong: true },
  ],
  messages: [
    ...['A', 'B'].map(to => message('C', to, 3_000, 'store 507', { fate: 'lost', endMs: 3_000, fault: 'partition' })),
    ...['D', 'E'].map(to => message('C', to, 3_000, 'store 507')),
    message('D', 'C', 4_000, 'ack', { family: 'answer' }),
    message('E', 'C', 5_000, 'ack', { family: 'answer' }),
    ...['B', 'C'].map(to => message('A', to, 48_000, 'x?', { family: 'ask' })),
    message('A', 'D', 48_000, 'x?', { family: 'ask', fate: 'lost' }),
    message('A', 'E', 48_000, 'x?', { family: 'ask', fate: 'lost', fault: 'crash' }),
    message('B', 'A', 49_000, '205', { family: 'answer' }),
    message('C', 'A', 49_000, '507', { family: 'answer', isDelayed: true, endMs: 51_500 }),
  ],
  faults: [
    {
      id: 'partition',
      kind: 'partition',
      label: 'partition',
      fromMs: 1_000,
      toMs: 7_000,
      nodes: [],
      links: ['C', 'D', 'E'].flatMap(from => ['A', 'B'].map(to => [from, to] as const)),
    },
    { id: 'crash', kind: 'node', label: 'crash', fromMs: 47_000, toMs: 52_000, nodes: ['E'], links: [] },
  ],
  marks: [
    { id: 'mistake', kind: 'mistake', node: 'A', atMs: 50_000, label: 'replied without a quorum' },
    { id: 'violation', kind: 'violation', node: 'A', atMs: 50_000, label: 'stale read' },
  ],
}

/** Returns the pairs of labels that overlap. */
export function findOverlaps(layout: SequenceLayout): string[] {
  return listLabels(layout).flatMap(({ text, box }, index, all) =>
    all.slice(0, index).flatMap(other => (overlaps(box, other.box) ? `${text} and ${other.text}` : [])),
  )
}

/** Lists every text of the uncovered figure with the box that it takes, apart from the names of the lanes. */
export function listLabels(layout: SequenceLayout): TextBox[] {
  const { ticks, breaks, lanes, requests, broadcasts, faults, marks, omissions } = layout
  const entry = (text: string | null, box?: Bounds | null): TextBox[] => (text && box ? [{ text, box }] : [])
  return [
    ...[...ticks, ...breaks].flatMap(({ text, box }) => entry(text, box)),
    ...lanes.flatMap(({ states }) => states.flatMap(({ label, labelBox }) => entry(label, labelBox))),
    ...lanes.flatMap(({ timerRuns }) => timerRuns.flatMap(({ label }) => label ?? [])),
    ...requests.flatMap(({ request, box, wanted }) => {
      const { client, label, reply } = requestWidths(request)
      return [
        ...entry(request.label, { ...box, right: box.left + client + label - PADDING }),
        ...entry(request.reply, { ...box, left: box.right - reply }),
        ...(wanted ? [wanted] : []),
      ]
    }),
    ...broadcasts.flatMap(({ message, label }) => entry(message.label, label?.box)),
    ...broadcasts.flatMap(({ arrows }) => arrows.flatMap(({ message, receiverBox }) => entry(message.to, receiverBox))),
    ...faults.flatMap(({ fault, label }) => entry(fault.label, label?.box)),
    ...marks.flatMap(({ mark, label }) => entry(mark.label, label?.box)),
    ...omissions.flatMap(({ label }) => label ?? []),
  ]
}
