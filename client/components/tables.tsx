// Markup that tables and lists of terms share.

import type { ComponentChildren } from 'preact'

/** Renders one header cell for each column. */
export function ColumnHeadings({ titles }: { titles: readonly ComponentChildren[] }) {
  return titles.map(title => <th scope="col">{title}</th>)
}

/** Renders a table's head with one row of headings. */
export function TableHead({ titles }: { titles: readonly ComponentChildren[] }) {
  return (
    <thead>
      <tr>
        <ColumnHeadings titles={titles} />
      </tr>
    </thead>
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
