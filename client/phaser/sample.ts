// A sample scene for the style guide and the preflight check.

import type { PacketKind, StageNode, StagePacket, StageScene } from './scene.ts'

const node = (id: string, rest: Partial<StageNode>): StageNode => ({
  id,
  shape: 'circle',
  selected: false,
  fill: 'empty',
  isLeader: false,
  badge: null,
  state: 'ok',
  ring: null,
  labelLines: [],
  ...rest,
})
const heartbeat: PacketKind = { family: 'beat', label: 'heartbeat', hollow: false }
const denial: PacketKind = { family: 'answer', label: 'vote denied', hollow: true }
const packet = (from: string, to: string, departMs: number, arriveMs: number): StagePacket => ({
  key: from + to,
  from,
  to,
  ...heartbeat,
  departMs,
  arriveMs,
  fate: 'delivered',
})
const loopMs = 3000

const nodes = [
  node('A', { fill: 'full', isLeader: true, badge: 'T2', labelLines: ['Swift Lark', 'leads term 2'] }),
  node('B', { shape: 'square', badge: 'T2', labelLines: ['bot'] }),
  node('C', { state: 'paused', badge: 'T3', labelLines: ['Brisk Otter', 'paused'] }),
  node('D', { fill: 'full', isLeader: true, badge: 'T3', selected: true, labelLines: ['Quiet Fox'] }),
  node('E', { state: 'crashed', badge: 'T3', labelLines: ['Wry Heron', 'back in 3 s'] }),
]

/** Returns the current frame of a loop in which packets cross a partitioned cluster. */
export function sampleScene(): StageScene {
  const nowMs = performance.now() % loopMs
  return {
    nowMs,
    nodes,
    packetKinds: [heartbeat, denial],
    quorumSize: 3,
    faults: [
      {
        id: 'cut',
        type: 'partition',
        mark: 'partition',
        label: 'Partition A B | C D E',
        nodes: [],
        links: [],
        endsAtMs: null,
      },
    ],
    partitions: [
      {
        key: 'cut',
        sides: [
          ['A', 'B'],
          ['C', 'D', 'E'],
        ],
        oneWay: false,
        faultId: 'cut',
        progress: 1,
      },
    ],
    packets: [
      packet('A', 'B', 0, 2500),
      { ...packet('D', 'C', 400, 2800), ...denial },
      { ...packet('A', 'D', 100, 2700), fate: 'lost' },
    ],
  }
}
