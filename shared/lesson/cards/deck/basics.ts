import { box, labelledBox } from '../shapes.ts'
import type { Point } from '../../../sim/model/view/board.ts'
import {
  arrow,
  midpoint,
  fog,
  heading,
  label,
  CONTENT_LEFT_X,
  node,
  note,
  packet,
  CONTENT_RIGHT_X,
  labelledPacket,
} from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

export const pictures: ConceptCardPictures<'definition' | 'illusions'> = {
  definition(labels) {
    const at = { A: [320, 170], B: [520, 72], C: [810, 78], D: [800, 262], E: [540, 246] } as const satisfies Record<
      string,
      Point
    >
    const radius = 34
    return [
      fog(
        [236, 8],
        CONTENT_RIGHT_X - 236,
        320,
        Object.values(at).map(([x, y]) => ({ at: [x, y + 6], radius: 66 })),
      ),
      note([114, 130], labels.client),
      labelledPacket([114, 170], 160, 'client', labels.buy),
      ...arrow([204, 170], [276, 170]),
      ...arrow(at.A, at.B, 44),
      ...arrow(at.D, at.B, 44),
      packet(midpoint(at.A, at.B), 'order'),
      packet(midpoint(at.D, at.B), 'beat', 34),
      node(at.A, 'A', { radius }),
      node(at.B, 'B', { radius }),
      node([810, 66], 'C', { radius, state: 'crashed' }),
      label([810, 118], labels.crashed),
      node(at.D, 'D', { radius }),
      node([540, 236], 'E', { radius, state: 'paused' }),
      label([540, 288], labels.paused),
    ]
  },

  illusions: labels => [
    heading([CONTENT_LEFT_X, 40], labels.one, { anchor: 'start' }),
    box([CONTENT_LEFT_X, 72], 270, 220, 'empty'),
    node([104, 182], 'A', { radius: 40 }),
    ...arrow([152, 182], [200, 182]),
    ...labelledBox([208, 146], 72, 72, 'told', 'x', { sizePx: 28 }),

    heading([390, 40], labels.two, { anchor: 'start' }),
    fog([534, 72], 188, 220),
    box([390, 72], 140, 220, 'empty'),
    box([726, 72], 200, 220, 'empty'),
    node([460, 182], 'A', { radius: 40 }),
    ...arrow([508, 182], [716, 182]),
    packet([620, 182], 'ask', 42, 'x?'),
    note([628, 310], labels.network),
    node([780, 182], 'B', { radius: 40 }),
    ...labelledBox([836, 146], 72, 72, 'told', 'x', { sizePx: 28 }),
  ],
}
