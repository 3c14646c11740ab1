import '../../style/index.css'
import './sheet.css'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { signInFromUrl } from '../../components/identity/sign-in.tsx'
import { reportLongPastes } from '../../components/long-paste.tsx'
import { mount } from '../../components/mount.ts'
import { loadTheme } from '../../storage/seats.ts'
import { texts } from '#text/sheet'
import { parseSheetAddress } from './open-sheet.ts'
import { App } from './app.tsx'

const address = parseSheetAddress(location.search)
document.documentElement.dataset['theme'] = loadTheme()
document.title = `${address.sheet === undefined ? texts.sheets : sheetTitle(address.sheet)}, Netsplit`
void signInFromUrl(address.code).then(() => {
  reportLongPastes()
  mount(<App address={address} />)
})
