import { useState } from 'preact/hooks'
import { termTables } from '#shared/lesson/term/export.ts'
import { describeExcusedRounds, describeGaps, formatNames } from '#shared/lesson/term/gaps.ts'
import { texts } from '#text/term'
import { Dialog, Notice } from '../../../components/index.ts'
import { SaveSection } from './save-section.tsx'
import type { ExportProps } from './save-section.tsx'

/** Dialog that says what the term's workbook lacks, and saves it. */
export function WorkbookDialog({ onClose, ...props }: ExportProps & { onClose: () => void }) {
  const { access, work, refresh, term, staleText, roundsPendingText } = props
  const [errorText, setErrorText] = useState<string | null>(null)
  const openNames = term.rows.filter(({ hasOpenMatch }) => hasOpenMatch).map(({ name }) => name)
  const gaps = [
    ...(openNames.length === 0 ? [] : [{ title: texts.workbook.open, lines: [formatNames(openNames)] }]),
    ...describeGaps(term.rows, work.exercises),
    ...describeExcusedRounds(term.rows, term.rounds),
  ]
  const save = async (): Promise<void> => {
    const { saveExport } = await import('./save-export.ts')
    setErrorText(await saveExport(access, work.title, Object.values(termTables(term, work.exercises))))
  }
  return (
    <Dialog name="workbook" title={texts.export} onClose={onClose}>
      <p>{texts.workbook.content}</p>
      <SaveSection
        {...{ work, refresh, gaps }}
        label={texts.workbook.save}
        blockerText={staleText ?? roundsPendingText}
        save={() => void save()}
      />
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
    </Dialog>
  )
}
