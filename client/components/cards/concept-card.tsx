import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { pictureOf } from '#shared/lesson/cards/deck/pictures.ts'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import { CANVAS } from '#shared/lesson/cards/picture.ts'
import { normalizeCell, TABLE_LAYOUT } from '#shared/lesson/cards/table.ts'
import type { ConceptCardTable } from '#shared/lesson/cards/table.ts'
import { PictureShape } from './picture-shape.tsx'
import './concept-card.css'

/** Converts a length on the picture's canvas to `cqw`, a percentage of the card's width. */
const toContainerWidth = (px: number): string => `${(100 * px) / CANVAS.width}cqw`

/** The table of a comparison card. The picture above it provides the visible column headings. */
function ComparisonTable({ columns, groups }: ConceptCardTable) {
  const widths = [TABLE_LAYOUT.group, TABLE_LAYOUT.row, ...columns.map(() => TABLE_LAYOUT.column)]
  return (
    <table
      class="concept-table"
      style={{
        marginInline: toContainerWidth(TABLE_LAYOUT.edge),
        width: toContainerWidth(CANVAS.width - 2 * TABLE_LAYOUT.edge),
      }}
    >
      <colgroup>
        {widths.map(width => (
          <col style={{ width: toContainerWidth(width) }} />
        ))}
      </colgroup>
      <thead>
        <tr>
          <td colSpan={2} />
          {columns.map(name => (
            <th scope="col">
              <span class="sr-only">{name}</span>
            </th>
          ))}
        </tr>
      </thead>
      {groups.map(group => (
        <tbody>
          {group.rows.map(({ name, cells }, rowIndex) => (
            <tr>
              {rowIndex === 0 && (
                <th scope="rowgroup" rowSpan={group.rows.length} colSpan={name === undefined ? 2 : 1}>
                  {group.name}
                </th>
              )}
              {name !== undefined && <th scope="row">{name}</th>}
              {cells.map(normalizeCell).map(([span, text]) => (
                <td colSpan={span}>{text}</td>
              ))}
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  )
}

/**
 * A concept card: one idea, one picture and one question. It fills its container's width at 16:9 and inherits the
 * theme. Wrap it in `data-theme="light"` to match the projector view.
 */
export function ConceptCard({ id }: { id: ConceptCardId }) {
  const { idea, question, summary, table } = getConceptCard(id)
  return (
    <div class={table === undefined ? 'concept-card' : 'concept-card has-table'} data-card={id}>
      <h2 class="concept-idea">
        <span>{idea[0]}</span> <span>{idea[1]}</span>
      </h2>
      <svg
        key={id}
        class="concept-picture"
        viewBox={`0 0 ${CANVAS.width} ${table === undefined ? CANVAS.height : TABLE_LAYOUT.headHeight}`}
        role="img"
        aria-label={summary}
      >
        {pictureOf(id).map(mark => (
          <PictureShape mark={mark} />
        ))}
      </svg>
      {table !== undefined && <ComparisonTable {...table} />}
      <p class="concept-ask">{question}</p>
    </div>
  )
}
