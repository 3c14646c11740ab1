import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'

const texts = all.spaceTime

/** Explains the line styles and the overlays that are currently drawn. */
export function DiagramLegend({
  node,
  hasPath,
  coneFact,
  isLogical,
  isDense,
}: {
  node: NodeId | null
  /** Whether a causal path to the node is highlighted. */
  hasPath: boolean
  coneFact: FactNo | null
  isLogical: boolean
  isDense: boolean
}) {
  return (
    <div class="diagram-legend">
      <span>
        <svg width="26" height="10" aria-hidden="true">
          <path d="M0 5H20" />
          <path class="is-solid" d="M26 5L17 1V9z" />
        </svg>
        {texts.delivered}
      </span>
      <span>
        <svg width="26" height="10" aria-hidden="true">
          <path d="M0 5H26" stroke-dasharray="7 4" />
        </svg>
        {texts.late}
      </span>
      <span>
        <svg width="26" height="10" aria-hidden="true">
          <path d="M0 5H20" />
          <path class="is-lost" d="M16 1l8 8M24 1l-8 8" />
        </svg>
        {texts.lost}
      </span>
      <span>
        <svg width="26" height="10" aria-hidden="true">
          <path d="M0 5H26" stroke-dasharray="2 3" />
        </svg>
        {texts.again}
      </span>
      {node !== null && hasPath && (
        <span>
          <svg width="26" height="12" aria-hidden="true">
            <rect class="is-way" x="1" y="1" width="24" height="10" rx="5" />
          </svg>
          {texts.causalPath({ node })}
        </span>
      )}
      <span class="diagram-legend-right">
        {isDense ? (
          texts.dense
        ) : coneFact !== null ? (
          texts.causalConeCaption({ fact: coneFact })
        ) : node !== null ? (
          <>
            <svg width="26" height="10" aria-hidden="true">
              <path class="is-horizon" d="M0 5H26" stroke-dasharray="7 4" />
            </svg>
            {texts.horizon({ node })}
          </>
        ) : isLogical ? (
          texts.logicalTimeCaption
        ) : (
          ''
        )}
      </span>
    </div>
  )
}
