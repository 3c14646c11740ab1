import type { SmallTable } from '#shared/sim/model/shown/screen.ts'

/** Renders the table that accompanies a runbook entry. */
export function RunbookTable({ table: { head, rows } }: { table: SmallTable }) {
  return (
    <table class="runbook-table">
      <thead>
        <tr>
          {head.map((title, index) => (
            <th key={index} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([rowTitle, ...cells]) => (
          <tr key={rowTitle}>
            <th scope="row">{rowTitle}</th>
            {cells.map((cell, index) => (
              <td key={index}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
