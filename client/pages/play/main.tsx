import '../../style/index.css'
import './style/index.css'
import { codeInAddress, keptSeat, seatInAddress } from '../../link/storage/seats.ts'
import { startGame } from '../../model/student/game.ts'
import { PlayPage } from './play-page.tsx'
import { mount } from '../../components/mount.ts'
import { isCode } from '../../../shared/classroom/class-code.ts'
import { pathTo } from '../../link/page/paths.ts'

const code = codeInAddress({ search: location.search, hash: '', pathname: '' })
const carried = seatInAddress(location.hash)
// Whoever brings a seat along wants that one; a mere name wants one only where this browser keeps none.
const seat = !isCode(code) ? null : carried !== null && carried.token !== null ? carried : (keptSeat(code) ?? carried)
// Who has neither seat nor name in this browser gets both on the join page.
if (seat === null) location.replace(pathTo(code === '' ? '/' : `/?code=${code}`))
else mount(<PlayPage game={startGame(code, seat)} />)
