//! Statements about a public item that compile only while a program of a user can use the item in the same way.
//!
//! A type `_` is one that no program can name.

/// Stands for any value in code that never runs.
pub fn any<T>() -> T {
    unreachable!("only the compiler reads the API")
}

/// A program can create the struct: it has no other field, and is not `#[non_exhaustive]`.
macro_rules! all_fields {
    ($name:path { $($field:tt: $type:ty),* $(,)? }) => {{
        use $name as Released;
        let _ = Released { $($field: crate::items::any::<$type>()),* };
    }};
}

/// A program can read these fields. The struct has private ones, so it can get more.
macro_rules! some_fields {
    ($name:ty { $($field:tt: $type:ty),* $(,)? }) => {
        $(let _: $type = crate::items::any::<$name>().$field;)*
    };
}

/// A program can create these variants: none has another field.
macro_rules! some_variants {
    ($name:path { $($variant:ident $({ $($field:tt: $type:ty),* })?),* $(,)? }) => {{
        use $name as Released;
        $(let _ = Released::$variant { $($($field: crate::items::any::<$type>()),*)? };)*
    }};
}

/// A program can also match the enum without a wildcard: it has no other variant, and is not `#[non_exhaustive]`.
macro_rules! all_variants {
    ($name:path { $($variant:ident $({ $($fields:tt)* })?),* $(,)? }) => {{
        some_variants!($name { $($variant $({ $($fields)* })?),* });
        use $name as Released;
        let _ = |value: Released| match value { $(Released::$variant { .. } => {})* };
    }};
}

/// The type implements these traits.
macro_rules! traits {
    ($name:ty: $($traits:tt)+) => {{
        fn implements<T: $($traits)+>() {}
        implements::<$name>();
    }};
}

/// A program can call the function with these types.
macro_rules! function {
    ($($name:ident)::+: ($($argument:ty),*) $(-> $result:ty)?) => {
        let _ $(: $result)? = $($name)::+($(crate::items::any::<$argument>()),*);
    };
}
