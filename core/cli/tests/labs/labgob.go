// A stand-in for the lab's encoding.
package labgob

import "encoding/gob"

var NewEncoder, NewDecoder = gob.NewEncoder, gob.NewDecoder
