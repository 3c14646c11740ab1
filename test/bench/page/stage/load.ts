import '#client/style/tokens.css'
import { mountStage } from '#client/stage/mount.ts'
import type { StageNode, StagePacket, StageScene } from '#client/stage/scene.ts'

/**
 * Benchmark page with seven nodes and sixty packets constantly in flight. Configured by
 * `?renderer=webgl|canvas`.
 */

const params = new URLSearchParams(location.search)
const renderer = params.get('renderer') === 'webgl' ? 'webgl' : 'canvas'
const ids = ['A', 'B', 'C', 'D', 'E', 'F', 'G']
const PACKET_COUNT = 60
const flightMs = 1_500
const families = ['beat', 'ask', 'answer', 'order'] as const

const nodes: StageNode[] = ids.map((id, index) => ({
  id,
  shape: index % 3 === 1 ? 'square' : 'circle',
  own: false,
  selected: false,
  fill: index === 2 ? 'full' : 'empty',
  isLeader: index === 2,
  badge: 'T3',
  state: 'ok',
  ring: { fraction: 0.6 },
  labelLines: [],
}))

/** Returns packet `n`, which flies repeatedly between the same two nodes. */
function packetAt(n: number, nowMs: number): StagePacket {
  const from = n % 7
  const to = (n + 1 + (n % 5)) % 7
  const lap = Math.floor((nowMs + n * 211) / flightMs)
  const departMs = lap * flightMs - n * 211
  return {
    key: `${n} ${lap}`,
    from: ids[from] ?? '',
    to: ids[to === from ? (to + 1) % 7 : to] ?? '',
    family: families[n % 4] ?? 'beat',
    label: ['heartbeat', 'RequestVote', 'vote', 'write'][n % 4] ?? '',
    hollow: false,
    departMs,
    arriveMs: departMs + flightMs,
    fate: 'delivered',
  }
}

function scene(): StageScene {
  const nowMs = performance.now()
  // Animate the rings as in a real round, so that more than the packets changes between frames.
  const animatedNodes = nodes.map((node, index) => ({
    ...node,
    ring: { fraction: 1 - ((nowMs / 4_000 + index / 7) % 1) },
  }))
  return {
    nowMs,
    nodes: animatedNodes,
    packets: Array.from({ length: PACKET_COUNT }, (_, n) => packetAt(n, nowMs)),
    faults: [],
    partitions: [],
  }
}

const container = document.getElementById('stage')
if (container !== null) mountStage(container, { scene, renderer })
