// Two sample scenes for the style guide: the same instant in node C's view and in the global view.

import type { StageNode, StageScene } from './scene.ts'

const node = (id: string, rest: Partial<StageNode>): StageNode => ({
  id,
  shape: 'circle',
  own: false,
  selected: false,
  fill: 'empty',
  isLeader: false,
  badge: null,
  state: 'ok',
  ring: null,
  freshness: 1,
  labelLines: [],
  ...rest,
})
const loopMs = 3000

const studentNodes = [
  node('A', {
    fill: 'full',
    isLeader: true,
    ring: { fraction: 0.94 },
    freshness: 0.94,
    labelLines: ['alive', 'heard 1.1 s ago', 'leads term 2'],
  }),
  node('B', { state: 'suspected', freshness: 0, labelLines: ['suspected', 'silent for 24 s'] }),
  node('C', { own: true, ring: { fraction: 0.94 }, labelLines: ['suspect A in 16.9 s'] }),
  node('D', { fill: 'third', ring: { fraction: 0.8 }, freshness: 0.8, labelLines: ['alive', 'candidate, term 3'] }),
  node('E', { state: 'silent', freshness: 0, labelLines: ['not heard yet'] }),
]
const globalNodes = [
  node('A', { fill: 'full', isLeader: true, badge: 'T2', labelLines: ['Swift Lark', 'leads term 2'] }),
  node('B', { shape: 'square', badge: 'T2', labelLines: ['bot'] }),
  node('C', { state: 'paused', badge: 'T3', labelLines: ['Brisk Otter', 'paused'] }),
  node('D', { fill: 'full', isLeader: true, badge: 'T3', selected: true, labelLines: ['Quiet Fox'] }),
  node('E', { state: 'crashed', badge: 'T3', labelLines: ['Wry Heron', 'back in 3 s'] }),
]

/** The student's view: outgoing packets fade, and incoming ones appear only for the last fifth of their path. */
export function sampleStudentScene(): StageScene {
  const nowMs = performance.now() % loopMs
  return {
    viewport: 'student',
    nowMs,
    nodes: studentNodes,
    faults: [],
    partitions: [],
    packets: [
      {
        key: '1',
        from: 'C',
        to: 'A',
        family: 'answer',
        label: 'ack',
        hollow: false,
        departMs: 200,
        arriveMs: 2000,
        fate: 'fades',
      },
      {
        key: '2',
        from: 'D',
        to: 'C',
        family: 'ask',
        label: 'RequestVote',
        hollow: false,
        departMs: 0,
        arriveMs: 900,
        fate: 'arrives',
      },
    ],
  }
}

/** The global view: packets at their true speed, and a partition. */
export function sampleGlobalScene(): StageScene {
  const nowMs = performance.now() % loopMs
  return {
    viewport: 'above',
    nowMs,
    nodes: globalNodes,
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
      {
        key: '1',
        from: 'A',
        to: 'B',
        family: 'beat',
        label: 'heartbeat',
        hollow: false,
        departMs: 0,
        arriveMs: 2500,
        fate: 'delivered',
      },
      {
        key: '2',
        from: 'D',
        to: 'C',
        family: 'answer',
        label: 'vote denied',
        hollow: true,
        departMs: 400,
        arriveMs: 2800,
        fate: 'delivered',
      },
      {
        key: '3',
        from: 'A',
        to: 'D',
        family: 'beat',
        label: 'heartbeat',
        hollow: false,
        departMs: 100,
        arriveMs: 2700,
        fate: 'lost',
      },
    ],
  }
}
