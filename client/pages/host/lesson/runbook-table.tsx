import type { SmallTable } from '#shared/sim/model/shown/screen.ts'

/** Renders the table that accompanies a runbook entry. */
export function RunbookTable({ table: { head, rows } }: { table: SmallTable }) {
  return (
    <table class="runbook-table">
      <thead>
        <tr>
          {head.map((title, at) => (
            <th key={at} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([about, ...cells]) => (
          <tr key={about}>
            <th scope="row">{about}</th>
            {cells.map((cell, at) => (
              <td key={at}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
