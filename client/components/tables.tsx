// Markup that tables and lists of terms share.

import type { ComponentChildren } from 'preact'

type Cells = readonly ComponentChildren[]

/** Renders one header cell for each column. */
export function ColumnHeadings({ titles }: { titles: Cells }) {
  return titles.map(title => <th scope="col">{title}</th>)
}

/** Renders a table's head with one row of headings. */
export function TableHead({ titles }: { titles: Cells }) {
  return (
    <thead>
      <tr>
        <ColumnHeadings titles={titles} />
      </tr>
    </thead>
  )
}

/** Renders a table's rows. The first cell of each is its heading. */
export function TableBody({ rows, cellClass }: { rows: readonly Cells[]; cellClass?: string }) {
  return (
    <tbody>
      {rows.map(([heading, ...cells]) => (
        <tr>
          <th scope="row">{heading}</th>
          {cells.map(cell => (
            <td class={cellClass}>{cell}</td>
          ))}
        </tr>
      ))}
    </tbody>
  )
}

type Description = readonly [term: ComponentChildren, description: ComponentChildren]

/** Renders terms with their descriptions. Each pair has an element of its own, for the layout. */
export function DescriptionList({ class: className, items }: { class?: string; items: readonly Description[] }) {
  return (
    <dl class={className}>
      {items.map(([term, description]) => (
        <div>
          <dt>{term}</dt>
          <dd>{description}</dd>
        </div>
      ))}
    </dl>
  )
}
