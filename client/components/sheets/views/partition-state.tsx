import { formatClock } from '#shared/i18n/format.ts'
import type { PartitionText } from '#shared/lesson/sheets/partition-table/en.ts'
import type { Prefill, ReplicaState } from '#shared/lesson/sheets/partition-table/schema.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { PartitionGlyph } from '../../stage/partition-glyph.tsx'
import { ExampleBadge, ReplayLink, useOwnNode } from '../parts/origin.tsx'

/** One state of the partition table: its time, the replicas on each side of the partition, and what had happened. */
export function PartitionStatePicture({ state, t }: { state: ReplicaState; t: PartitionText }) {
  const node = useOwnNode()
  const ownNode = state.isExample ? null : node
  const isNewest = (value: string | null): boolean => value !== null && value === state.newest
  const renderSide = (replicas: ReplicaState['far']) =>
    replicas.map(replica => (
      <span
        key={replica.node}
        class="pt-copy"
        role="img"
        aria-label={t.replica(replica.node, replica.value) + (isNewest(replica.value) ? `, ${t.newest}` : '')}
      >
        <NodeGlyph glyph={replica.node} isOwn={replica.node === ownNode} sizePx={58} />
        <span class={isNewest(replica.value) ? 'mono is-newest' : 'mono'}>{replica.value ?? '–'}</span>
      </span>
    ))
  return (
    <div class="pt-state">
      <div class="pt-picture">
        <p class="pt-when">
          <small class="mono">{formatClock(state.atMs, 'm:ss')}</small>
          <small>
            {t.valuesOf} <b class="mono">{state.key}</b>
          </small>
          <small>{`R ${state.readQuorum}, W ${state.writeQuorum}`}</small>
          {state.isExample ? node !== null && <ExampleBadge /> : <ReplayLink atMs={state.atMs} />}
        </p>
        <div class="pt-copies">
          {renderSide(state.far)}
          {state.kind === 'healed' ? <span class="pt-seam" /> : <PartitionGlyph heightPx={60} label={t.partition} />}
          {renderSide(state.near)}
        </div>
      </div>
      <p class="pt-told">
        {t
          .describeState(state, ownNode)
          .split('*')
          .map((part, index) => (index % 2 === 0 ? part : <b key={index}>{part}</b>))}
      </p>
    </div>
  )
}

/** Explains how to read the pictures, and why some rows of a student's worksheet are examples. */
export function PartitionLegend({ problem: { states }, t }: { problem: Prefill; t: PartitionText }) {
  const ownRowCount = states.filter(({ isExample }) => !isExample).length
  return (
    <small class="pt-legend">
      {t.legend} {ownRowCount > 0 && ownRowCount < states.length && t.tooFew(ownRowCount)}
    </small>
  )
}
