// The page that `netsplit run` writes for a violation. scripts/build-programs.ts packs it into one file.

import '../../style/tokens.css'
import '../../style/fonts.css'
import '../../style/base.css'
import './program-report.css'
import { render } from 'preact'
import { REPORT_ELEMENT_ID } from '#shared/review/program-report.ts'
import type { ProgramReport } from '#shared/review/program-report.ts'
import { SequenceFigure } from '../../components/sequence/figure.tsx'

function ReportPage({ heading, sentence, note, view, sections }: ProgramReport) {
  return (
    <main class="program-report">
      <header>
        <h1>{heading}</h1>
        <p>{sentence}</p>
        <small>{note}</small>
      </header>
      <figure style={{ '--lanes': view.diagram.lanes.length }}>
        <SequenceFigure view={view} />
      </figure>
      {sections.map(({ title, rows }) => (
        <section>
          <h2>{title}</h2>
          <dl>
            {rows.map(({ label, text }) => (
              <>
                <dt>{label}</dt>
                <dd class="mono">{text}</dd>
              </>
            ))}
          </dl>
        </section>
      ))}
    </main>
  )
}

const report = JSON.parse(document.getElementById(REPORT_ELEMENT_ID)!.textContent) as ProgramReport
document.title = report.heading
render(<ReportPage {...report} />, document.body)
