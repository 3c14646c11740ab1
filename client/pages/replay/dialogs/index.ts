import { ExportRoundDialog } from './export.tsx'
import { ShareRoundDialog } from './share.tsx'
import './dialogs.css'

/** The dialogs of the page's menu, which load together. */
export const ROUND_DIALOGS = { share: ShareRoundDialog, export: ExportRoundDialog }
