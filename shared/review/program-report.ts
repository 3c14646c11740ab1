// The data that `netsplit run` puts into the page of a violation. Like all output of the command line, it is English.
// Any string may contain text from a student's program, and must never be interpreted as markup.

import type { DiagramView } from '../sim/model/view/sequence.ts'

/** A list below the diagram. A row's label has its time. */
export interface ReportSection {
  title: string
  rows: readonly { label: string; text: string }[]
}

export interface ProgramReport {
  /** Names the violated invariant. */
  heading: string
  sentence: string
  /** Says how much of the run the diagram shows. */
  note: string
  view: DiagramView
  sections: readonly ReportSection[]
}

/** The id of the script element that holds the report as JSON. */
export const REPORT_ELEMENT_ID = 'report'
/** The content of that element in the template. */
export const REPORT_PLACEHOLDER = '{{report}}'
