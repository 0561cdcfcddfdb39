// The package labgob for a skeleton that has none, and whose labrpc uses gob directly.

package labgob

import "encoding/gob"

var NewEncoder, NewDecoder = gob.NewEncoder, gob.NewDecoder
