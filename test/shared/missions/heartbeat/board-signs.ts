import { peerOf } from '#shared/missions/heartbeat/play/cards.ts'
import { suspects } from '#shared/missions/heartbeat/protocol.ts'
import type { HeartbeatTypes } from '#shared/missions/heartbeat/state.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary } from '../board-signs.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

/** Reads by how much a peer is past the point at which the node should act. NaN if the board does not show it. */
type Reading = (board: Board, peer: NodeId) => number

const labelOf = (board: Board, key: string): string =>
  textsOf({ ...board, marks: board.marks.filter(mark => mark.key === key) }).join()
const numberIn = (label: string): number => Number(/\d+/.exec(label)?.[0])
const xOf = ({ marks }: Board, prefix: string): number =>
  marks.findLast(({ key }) => key.startsWith(prefix))?.at[0] ?? NaN

/** Returns where the timeout line crosses a peer's strip: at its first point below the strip's middle. */
function timeoutXOf({ marks }: Board, peer: NodeId): number {
  const stripY = marks.find(({ key }) => key === `strip ${peer}`)?.at[1] ?? NaN
  const line = marks.find(({ key }) => key === 'timeout line')?.shapes.find(shape => shape.kind === 'path')
  return line?.points.find(([, y]) => y > stripY)?.[0] ?? NaN
}

/** Returns the width of the last band in a mark. */
const widthOf = ({ marks }: Board, key: string): number =>
  marks.find(mark => mark.key === key)?.shapes.findLast(shape => shape.kind === 'rect')?.width ?? NaN

const SILENCE: Record<string, Reading> = {
  'the last heartbeat has crossed the timeout line': (board, peer) =>
    timeoutXOf(board, peer) - xOf(board, `heartbeat ${peer}`),
  'the dotted silence fills the band of the timeout': (board, peer) =>
    widthOf(board, `silence ${peer}`) - widthOf(board, `strip ${peer}`),
  'the label of the silence has reached that of the timeout': (board, peer) =>
    numberIn(labelOf(board, `silence label ${peer}`)) - Number(/ (\d+) s/.exec(labelOf(board, 'timeout'))?.[1]),
  'the label of the silence has reached that of the peer’s own timeout': (board, peer) =>
    numberIn(labelOf(board, `silence label ${peer}`)) - numberIn(labelOf(board, `timeout label ${peer}`)),
  'the silence in the summary has reached the timeout'({ summary }, peer) {
    const [, silenceS, timeoutS] = new RegExp(`${peer}: silent for (\\d+) s, timeout (\\d+) s`).exec(summary) ?? []
    return Number(silenceS) - Number(timeoutS)
  },
}

const HEARTBEAT: Record<string, Reading> = {
  'the heartbeat has a higher number or follows a restart'(board, peer) {
    const arrived = labelOf(board, `arrived number ${peer}`)
    if (arrived.includes('restart')) return arrived.startsWith('before') ? -1 : 0
    return numberIn(arrived) - numberIn(labelOf(board, `known number ${peer}`) || '0') - 1
  },
  'the heartbeat in the summary has a higher number'({ summary }, peer) {
    const [, seq, knownSeq] = new RegExp(`Heartbeat #(\\d+) from ${peer} arrives. You had #(\\d+)`).exec(summary) ?? []
    return Number(seq) - Number(knownSeq) - 1
  },
}

const signsOf = (kind: 'suspect' | 'trust', readings: Record<string, Reading>) =>
  Object.entries(readings).flatMap(([name, read]) =>
    [true, false].map((isMet): BoardSign<HeartbeatTypes> => ({
      name: isMet ? name : `not: ${name}`,
      about: [kind],
      suggests: isMet ? 'right' : 'wrong',
      isShown(board, _answer, { situation }) {
        const excess = read(board, peerOf(situation) ?? '')
        return isMet ? excess >= 0 : excess < 0
      },
    })),
  )

export const signs = [...signsOf('suspect', SILENCE), ...signsOf('trust', HEARTBEAT)]

export const waitingSigns: WaitingSign<HeartbeatTypes>[] = [
  {
    name: 'the suspected peers',
    read: board => findInSummary(board, /You suspect (\w):/),
    actual: self => self.peers.filter(peer => suspects(self, peer)),
  },
]
