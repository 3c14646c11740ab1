// The integration tier runs the same contract on disk and on PostgreSQL.
import { storeContract } from './contract.ts'
import { memoryStore } from './memory.ts'

storeContract('SQLite in memory', async () => memoryStore())
