import { InvariantStatus, MiniTopology, NodeGlyph, PacketGlyph } from '../../components/index.ts'
import type { NodeGlyphProps } from '../../components/index.ts'

const NODE_SAMPLES: readonly (NodeGlyphProps & { name: string })[] = [
  { name: 'follower', letter: 'C', badge: 'T2' },
  { name: 'candidate', letter: 'C', fill: 'third', badge: 'T3' },
  { name: 'leader', letter: 'C', fill: 'full', isLeader: true, badge: 'T3' },
  { name: 'you', letter: 'C', isOwn: true, ring: { fraction: 0.66 } },
  { name: 'bot', letter: 'C', shape: 'square', badge: 'T2' },
  { name: 'paused', letter: 'C', state: 'paused', badge: 'T3' },
  { name: 'crashed', letter: 'C', state: 'crashed', badge: 'T3' },
  { name: 'selected', letter: 'C', selected: true },
  { name: 'heard', letter: 'C', ring: { fraction: 0.7 } },
  { name: 'suspected', letter: 'C', state: 'suspected' },
  { name: 'never heard', letter: 'C', state: 'silent' },
  { name: 'you lead', letter: 'C', isOwn: true, fill: 'full', isLeader: true, badge: 'T3' },
]

const PACKET_SAMPLES = [
  { name: 'beat', family: 'beat', letter: 'H' },
  { name: 'ask', family: 'ask', letter: 'R' },
  { name: 'answer, yes', family: 'answer', letter: 'Y' },
  { name: 'answer, no', family: 'answer', letter: 'N', hollow: true },
  { name: 'order', family: 'order', letter: 'S' },
  { name: 'customer', family: 'customer', letter: 'P' },
  { name: 'old', family: 'beat', letter: 'H', dim: true },
] as const

/** Samples of node, packet and invariant status symbols. */
export function SymbolSamples() {
  return (
    <section>
      <h3>Node</h3>
      <div class="guide-grid" data-part="nodes">
        {NODE_SAMPLES.map(({ name, ...node }) => (
          <figure>
            <NodeGlyph {...node} sizePx={72} label={name} />
            <figcaption>{name}</figcaption>
          </figure>
        ))}
      </div>
      <h3>Packet</h3>
      <div class="guide-grid" data-part="packets">
        {PACKET_SAMPLES.map(({ name, ...packet }) => (
          <figure>
            <PacketGlyph {...packet} label={name} />
            <figcaption>{name}</figcaption>
          </figure>
        ))}
      </div>
      <div data-part="judge">
        <MiniTopology
          partitionIndex={2}
          nodes={[
            { id: 'A', shape: 'circle', fill: 'full', isLeader: true, state: 'ok' },
            { id: 'B', shape: 'square', fill: 'empty', isLeader: false, state: 'ok' },
            { id: 'C', shape: 'circle', fill: 'empty', isLeader: false, state: 'paused' },
            { id: 'D', shape: 'circle', fill: 'third', isLeader: false, state: 'ok' },
            { id: 'E', shape: 'circle', fill: 'empty', isLeader: false, state: 'crashed' },
          ]}
        />
        <h3>Lamps</h3>
        <InvariantStatus state="kept" invariant="one-vote" note="kept 5 times" />
        <InvariantStatus state="untried" invariant="steps-down" note="not tried" />
        <InvariantStatus state="broken" invariant="no-stale-serve" note="broken once" />
        <InvariantStatus state="due" invariant="leader-returns" note="due in 0:30" />
      </div>
    </section>
  )
}
