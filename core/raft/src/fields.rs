//! A macro for a `Clone` whose `clone_from` reuses memory.

/// Implements `Clone` field by field. A derived `clone_from` builds a new value and drops the old one. This one reuses
/// the allocations of each field, which matters to a search that copies a cluster thousands of times.
#[doc(hidden)]
#[macro_export]
macro_rules! clone_by_field {
    ($name:ident { $($field:ident),* $(,)? }) => {
        impl Clone for $name {
            fn clone(&self) -> Self {
                $name { $($field: Clone::clone(&self.$field)),* }
            }

            fn clone_from(&mut self, other: &Self) {
                $(Clone::clone_from(&mut self.$field, &other.$field);)*
            }
        }
    };
}
