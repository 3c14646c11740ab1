import '../../style/index.css'
import { mountPage } from '../../components/mount.ts'
import { texts } from '#text/puzzles/page'
import { PuzzlesPage } from './puzzles-page.tsx'

mountPage(texts.pageTitle, <PuzzlesPage />)
