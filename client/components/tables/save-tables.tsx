import { useState } from 'preact/hooks'
import { csvDialectFor } from '#shared/export/csv-dialect.ts'
import type { CsvDialect } from '#shared/export/csv-dialect.ts'
import { tryOr } from '../../link/storage/safe-storage.ts'
import { saveFile } from '../../link/storage/save-file.ts'
import { spreadsheetLocale } from '../../localized/spreadsheet-locale.ts'
import { texts } from '#text/tables'
import { Button, SegmentedControl } from '../controls.tsx'
import { Dialog } from '../dialog.tsx'
import './save-tables.css'

/** A table that can be saved as CSV. `file` is its name without the extension. */
export interface TableFile {
  title: string
  file: string
  note?: string
  disabledReason?: string | null
  csv: (dialect: CsvDialect) => Iterable<string>
}

const dialects = {
  point: { separator: ',', decimalMark: '.' },
  comma: { separator: ';', decimalMark: ',' },
  swiss: { separator: ';', decimalMark: '.' },
} as const satisfies Record<string, CsvDialect>
type DialectId = keyof typeof dialects
const DIALECT_IDS = Object.keys(dialects) as DialectId[]
const storageKey = 'netsplit-spreadsheet'

/** Returns the CSV dialect that was chosen last time, or the one that the browser's locale suggests. */
function getInitialDialect(): DialectId {
  const stored = tryOr(() => localStorage.getItem(storageKey), null)
  const { separator, decimalMark } = csvDialectFor(spreadsheetLocale())
  return (
    DIALECT_IDS.find(id => id === stored) ?? (decimalMark === ',' ? 'comma' : separator === ';' ? 'swiss' : 'point')
  )
}

/** A dialog that saves each table as a CSV file, in the dialect of the user's spreadsheet. */
export function SaveTablesDialog({ tables, onClose }: { tables: readonly TableFile[]; onClose: () => void }) {
  const [dialectId, setDialectId] = useState(getInitialDialect)
  const dialect = dialects[dialectId]
  const choose = (id: DialectId): void => {
    setDialectId(id)
    tryOr(() => localStorage.setItem(storageKey, id), undefined)
  }
  return (
    <Dialog name="save-tables" title={texts.title} closeLabel={texts.close} onClose={onClose}>
      <div class="save-tables">
        <p>{texts.oneEach}</p>
        <ul>
          {tables.map(({ title, file, note, disabledReason = null, csv }) => (
            <li key={file}>
              <Button
                icon="save"
                disabledReason={disabledReason}
                onClick={() => saveFile(`${file}.csv`, [...csv(dialect)], 'text/csv')}
              >
                {title}
              </Button>
              <small>{disabledReason ?? note}</small>
            </li>
          ))}
        </ul>
        <h3>{texts.numbers}</h3>
        <SegmentedControl
          label={texts.numbers}
          value={dialectId}
          onChange={choose}
          options={DIALECT_IDS.map(value => ({ value, label: texts.dialects[value] }))}
        />
        <small>
          {texts.separators[dialect.separator]} {texts.hint}
        </small>
      </div>
    </Dialog>
  )
}
